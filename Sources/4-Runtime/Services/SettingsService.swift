internal import Curl
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.SettingsService`, which manages all the limits that apply enforces.
struct SettingsService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.SettingsService
    context.registerRead(&router, Method.getSettings, .getSettings)
    context.registerRead(&router, Method.listSettingsHistory, .listSettingsHistory)
    context.registerWrite(&router, Method.updateSettings, .updateSettings) { body throws(Failure) in
      guard let request = try? UpdateSettingsRequest(decoding: body) else { return }
      try request.settings?.logBucket?.check()
      try request.settings?.backups?.check(at: "settings.backups")
      try Checks.masking(
        rules: request.settings?.redactionRules ?? [], at: "settings.redaction_rules")
    }
  }
}

extension AnswerWarnings {
  /// Warns if an update moves to a new bucket that has the secret of a bucket with logs.
  init(aboutBucketsOf machine: borrowing StateMachine) {
    self.init(Settings.self) { [before = machine.logBucket, used = machine.bucketsWithLogs] in
      guard let new = $0.logBucket, !["", before.url].contains(new.url),
        let old = used.first(where: { $0.secret == new.secret && $0.url != new.url })
      else { return }
      $0.warnings.append(
        "the logs in \(old.url) still need the secret '\(old.secret)': if the new bucket has "
          + "another key, store it under another name, and set log_bucket.secret to that name")
    }
  }
}

extension LogBucket {
  fileprivate func check() throws(Failure) {
    do { if !url.isEmpty { _ = try BucketClient.parse(url) } } catch {
      throw .field("settings.log_bucket.url", .fieldInvalid, error.message)
    }
    try LogBucket.check(region: region, at: "settings.log_bucket.region")
  }

  static func check(region: String, at path: String) throws(Failure) {
    let isPlain = region.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-") }
    guard !isPlain || region.count > 64 else { return }
    throw .field(path, .fieldInvalid, "use a name such as eu-west-1")
  }
}
