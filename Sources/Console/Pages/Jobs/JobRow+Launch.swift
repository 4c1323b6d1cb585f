import Messages
import Units

/// The rows for a job's process, its place, its protection and its notices.
extension FormRow<Job> {
  static let process: [JobRow] = [
    text("user", \.user, "user", "User", hint: "Empty is the worker's own."),
    text(
      "directory", \.directory, "directory", "Directory",
      hint: "Empty is the user's home for a command, and a new directory for a handler."),
    labels(
      "environment", \.environment, "env", "Variables",
      hint: "NAME=VALUE, one a line. Nothing is expanded."
    )
    .repeated(clearedBy: "no-env"),
    text("shell", \.shell, "shell", "Shell", hint: "Empty is /bin/sh."),
    exact("input", \.input, "input", "Standard input", 2, hint: "Empty is the payload."),
    flag(
      "wait_for_background", \.waitForBackground, "wait-for-background",
      "Wait for background processes",
      hint: "Unless they are waited for or kept, they are killed when the job's process exits."),
    flag(
      "keep_background", \.keepBackground, "keep-background", "Keep background processes",
      hint: "They keep running after the command has exited, as under cron."),
  ]

  static let host = text(
    "placement.required", \.placement.orEmpty.required, "on", "Only on",
    hint: "A host, or labels of workers, as in host = db1 AND rack != b4.")

  static let recipients = list(
    "notify.to", \.notify.orEmpty.to, "notify", "If it fails, notify",
    hint: "Mail addresses and channels, with commas."
  ).repeated(clearedBy: "no-notify")

  static let secrets = lines(
    "secrets", \.secrets, "secret", "Secrets", hint: "\(SecretReference.textForms), one a line.",
    text: { $0.text }, parse: { SecretReference(text: $0.trimmed) }
  ).repeated(clearedBy: "no-secrets")

  static let protection: [JobRow] = [
    choice(
      "isolation", \.isolation, "isolation", "Isolation",
      [.host: "It has the host", .sandbox: "In a sandbox"], usual: .host),
    flag(
      "resources.network", \.resources.orEmpty.network, "network", "The sandbox has the network"),
    lines(
      "writable_paths", \.writablePaths, "writable", "Writable in the sandbox",
      hint: "Absolute paths, one a line.", text: { $0 }, parse: { $0.trimmed }
    ).repeated(clearedBy: "no-writable"),
    flag(
      "masking.defaults", \.masksByDefault, "mask-defaults",
      "Mask tokens, passwords and private keys"),
    lines(
      "masking.rules", \.masking.orEmpty.rules, "mask", "Also mask",
      hint: "Regular expressions, one a line.", text: { $0 }, parse: { $0 }
    ).repeated(clearedBy: "no-masks"),
  ]

  static let notices: [JobRow] = [
    lines(
      "notify.on", \.notify.orEmpty.on, "notify-on", "Only these",
      hint:
        "One per line: failed, recovered, ran-too-long, did-not-start, no-success, worker-lost, "
        + "approval-wanted or output. By default all except output are sent; output adds to them.",
      text: { $0.typedWord },
      parse: { NotifyPolicy.Kind(protoName: $0.trimmed.uppercased().replacing("-", with: "_")) }
    ).repeated(clearedBy: "no-notify-on"),
    duration(
      "notify.longer_than", \.notify.orEmpty.longerThan, "notify-longer-than",
      "If it runs longer than", hint: "By default, the limit follows from its recent runs."),
    duration(
      "notify.start_within", \.notify.orEmpty.startWithin, "notify-start-within",
      "If it waits longer than",
      hint: "Empty is 15m."),
    duration(
      "notify.success_within", \.notify.orEmpty.successWithin, "notify-success-within",
      "If it has no success for"),
    duration(
      "notify.remind_every", \.notify.orEmpty.remindEvery, "notify-remind-every", "Remind every",
      hint: "While the job stays unhealthy. By default there are no reminders."),
  ]
}

extension NotifyPolicy.Kind {
  /// As `clusterctl` and manifests spell it.
  var typedWord: String { word.lowercased().replacing("_", with: "-") }
}

extension Job {
  fileprivate var masksByDefault: Bool {
    get { masking?.defaults ?? true }
    set { masking.orEmpty.defaults = newValue }
  }
}
