import Masking
import Messages
import Units

/// The `clusterctl` command that is equivalent to a form, quoted for a POSIX shell.
struct CLICommand: Sendable {
  private static let maxBytes = 4 << 10

  private var words: [String]
  private var arguments: [String]
  private var earlierLines = ""

  init(_ command: StaticString, _ arguments: String...) {
    words = ["clusterctl", command.description]
    self.arguments = arguments
  }

  /// `noun` is not quoted, so it must never come from a user.
  init(noun: String, _ verb: StaticString, _ arguments: [String]) {
    words = ["clusterctl", "\(noun) \(verb)"]
    self.arguments = arguments
  }

  /// Adds an option, unless its value is empty.
  func option(_ name: StaticString, _ value: String) -> CLICommand {
    value.isEmpty ? self : option(named: name.description, value)
  }

  /// Adds an option, even if its value is empty. `name` is not quoted, so it must never come from a
  /// user.
  func option(named name: String, _ value: String) -> CLICommand {
    // As a separate word, a value with a leading dash would be parsed as another option.
    let word = CLICommand.quoted(value.prefix(bytes: CLICommand.maxBytes + 4))
    return adding("--\(name)" + (value.hasPrefix("-") ? "=" : " ") + word)
  }

  func options(_ name: StaticString, _ values: [String]) -> CLICommand {
    // With more values than this, the command is too long to be shown anyway.
    values.prefix(CLICommand.maxBytes / 6).reduce(self) { $0.option(name, $1) }
  }

  /// Adds an option for each field that was changed or cleared.
  func options(changedIn values: FormValues, _ names: KeyValuePairs<String, StaticString>)
    -> CLICommand
  {
    let changed = values.changed
    return names.filter { changed.contains($0.key) }.reduce(self) { command, pair in
      let value = values.text(pair.key)
      guard value.isEmpty else { return command.option(pair.value, value) }
      return command.adding("--\(pair.value) " + (values.isNumber(pair.key) ? "0" : "''"))
    }
  }

  /// Adds the values of a job's parameters as `KEY=VALUE` if they make up the whole payload, and
  /// otherwise `--payload`.
  func payload(_ payload: Bytes, of job: Job) -> CLICommand {
    let values = (JobParameters.members(of: payload) ?? []).map {
      Label($0.key, $0.value.text ?? $0.value.encoded)
    }
    guard (try? job.parameters?.payload([], setting: values)) == payload else {
      return option("payload", String(decoding: payload, as: UTF8.self))
    }
    var command = self
    command.arguments += values.map { "\($0.key)=\($0.value)" }
    return command
  }

  func flag(_ name: StaticString, if isSet: Bool = true) -> CLICommand {
    isSet ? adding("--\(name)") : self
  }

  func flag(named name: String) -> CLICommand { adding("--\(name)") }

  /// Adds `--` and the argument after it. No option can be added afterwards.
  func ending(with argument: String) -> CLICommand {
    adding("-- " + (argument.isEmpty ? "…" : CLICommand.quoted(argument)))
  }

  func after(_ other: CLICommand?) -> CLICommand {
    var command = self
    command.earlierLines = other.map { $0.text + " &&\n" } ?? ""
    return command
  }

  var text: String {
    let quoted = arguments.map { $0.isEmpty ? "…" : CLICommand.quoted($0) }
    let line =
      arguments.contains { $0.hasPrefix("-") }
      ? words + ["--"] + quoted : words.prefix(2) + quoted + words.dropFirst(2)
    return earlierLines + line.joined(separator: " ")
  }

  var html: HTML {
    let text = text
    // A copied command would pass the marker in place of the password.
    guard text.utf8.count <= CLICommand.maxBytes, !text.contains(Masker.marker) else { return "" }
    return #"<p class="hint">Equivalent command</p><pre class="command">\#(text)</pre>"#
  }

  private func adding(_ word: String) -> CLICommand {
    var command = self
    command.words.append(word)
    return command
  }

  static func quoted(_ word: String) -> String { word.shellWord(allowing: "-_./:=@+,") }
}
