internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for a job's process, its protection and its notices.
extension JobOptions {
  static let process: [FlagRow] = [
    FlagRow("command", "command", "A line for the shell, instead of a handler.", valueName: "line"),
    FlagRow(
      "command", "script",
      "A script of up to 64 KiB that is stored as the command; - is standard input.",
      valueName: "file", completion: .file()
    ) { ["command": .text(try script($0[0]))] },
    FlagRow("shell", "shell", "What runs the command (default: /bin/sh).", valueName: "path"),
    FlagRow("input", "input", "The command's standard input, instead of the payload."),
    FlagRow("environment", "env", "A variable; may be repeated.", clearFlag: "no-env"),
    FlagRow(
      "directory", "directory", "Where it starts (default for a command: the user's home).",
      valueName: "path"),
    FlagRow("user", "user", "As whom it runs (default: the worker's user).", valueName: "name"),
    FlagRow(
      "wait_for_background", "wait-for-background",
      "Whether an attempt waits for its background processes instead of killing them."),
    FlagRow("at_boot", "at-boot", "Whether it runs on each host that has booted, as with @reboot."),
  ]

  static let protection: [FlagRow] = [
    FlagRow("isolation", "isolation", "How far it is kept from its host (default: host)."),
    FlagRow(
      "writable_paths", "writable", "What it may write in a sandbox; may be repeated.",
      valueName: "path", clearFlag: "no-writable"
    ) { ["writable_paths": .texts($0)] },
    FlagRow(
      "secrets", "secret", "A secret that it gets: \(SecretReference.textForms); may be repeated.",
      valueName: "name[=place]", clearFlag: "no-secrets"
    ) { ["secrets": .list(try $0.map { FieldValues(of: try secret($0)) })] },
    FlagRow(
      "masking.defaults", "mask-defaults",
      "Whether tokens, passwords and private keys are masked in its log, as they are by default."),
    FlagRow(
      "masking.rules", "mask", "What else is masked in its log; may be repeated.",
      valueName: "regex", clearFlag: "no-masks"
    ) { ["masking.rules": .texts($0)] },
  ]

  static let notices: [FlagRow] = [
    FlagRow(
      "notify.to", "notify",
      "A mail address or a channel that is notified when the job is unhealthy; may be repeated.",
      valueName: "recipient", clearFlag: "no-notify"),
    FlagRow(
      "notify.on", "notify-on", "Which notifications are sent (default: all but output).",
      clearFlag: "no-notify-on"),
    FlagRow(
      "notify.longer_than", "notify-longer-than",
      "Notify if an attempt runs longer than this (default: far longer than usual)."),
    FlagRow(
      "notify.start_within", "notify-start-within",
      "Notify if an execution waits longer than this (default: 15m)."),
    FlagRow(
      "notify.success_within", "notify-success-within",
      "Notify if the last success is older than this."),
  ]

  private static func script(_ path: String) throws -> String {
    guard let bytes = try JSONFile.text(path, limit: 1 << 20) else {
      throw Problem(
        "there is no file \(path)", hint: "--command takes the line itself", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard !bytes.isEmpty else { throw Problem("\(name) is empty", status: .data) }
    guard let text = String(validating: bytes, as: UTF8.self), !bytes.contains(0) else {
      throw Problem(
        "\(name) is no text in UTF-8", hint: "a program belongs into a module, or onto the host",
        status: .data)
    }
    return text
  }

  private static func secret(_ text: String) throws -> SecretReference {
    guard let secret = SecretReference(text: text) else {
      throw Problem(
        "--secret takes \(SecretReference.textForms)", hint: "as in db/password=PGPASSWORD",
        status: .usage)
    }
    return secret
  }
}
