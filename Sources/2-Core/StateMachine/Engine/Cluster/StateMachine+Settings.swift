import Definitions
import Messages
import Units

extension StateMachine {
  mutating func updateSettings(
    _ request: UpdateSettingsRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.settings else {
      throw .required("settings")
    }
    guard request.expectedVersion == 0 || request.expectedVersion == settings.number else {
      throw .versionMismatch(
        .settings, name: "cluster", has: settings.number, expected: request.expectedVersion)
    }
    var new = try SettingsValidation.read(
      message, over: settings, request.updateMask, version: version)
    try checkNew(new.logBucket)
    if request.validateOnly { return answer(.settings(new), &output) }
    // A job that had a bucket's credentials could read the logs or the payloads of all other jobs.
    for (name, old) in [
      (new.logBucket.secret, settings.logBucket.secret),
      (new.backups.secret, settings.backups.secret),
    ] {
      guard let key = secretToReserve(name), key != old else { continue }
      _ = try updateSecret(UpdateSecretRequest(secret: Secret(name: key, noJobs: true)), &output)
    }
    // Compare the encoded bytes, because Swift's string equality depends on its Unicode version.
    if new.encoded() != settings.encoded() {
      new.number += 1
      new.updated = time
      new.author = command.principal
      keepEarlierSettings(&output)
      let old = exchange(&settings, with: new).logBucket
      if old != new.logBucket { logBucketChanged(wasSet: !old.url.isEmpty, &output) }
      output.put(Keys.key(.setting), settings.encoded())
      output.leaderEffects.append(.settingsChanged)
      var text = JSONText()
      text.member("version", new.number)
      text.member("principal", new.author)
      announce("settings.updated", key: "settings", text, principal: new.author, &output)
    }
    return answer(.settings(settings), &output)
  }

  package static let maxEarlierSettings: UInt64 = 100

  /// Stores the current settings in the history. Call this before replacing `settings`.
  func keepEarlierSettings(_ output: inout ApplyOutput) {
    output.put(Keys.key(.earlierSettings, settings.number), settings.encoded())
    guard settings.number > StateMachine.maxEarlierSettings else { return }
    output.delete(Keys.key(.earlierSettings, settings.number - StateMachine.maxEarlierSettings))
  }
}
