/// Text that tells an operator what to do, together with the commands that it suggests. The text is built
/// from the commands, as in `"Read the log with \(command: "clusterctl logs \(id)")."`.
struct Advice: ExpressibleByStringInterpolation, StringInterpolationProtocol {
  private(set) var text = ""
  /// The complete command lines, in the order in which the text names them.
  private(set) var commands: [String] = []

  /// Creates the advice that consists of one command.
  init(command: String) { appendInterpolation(command: command) }

  init(stringLiteral text: String) { self.text = text }

  init(stringInterpolation advice: Advice) { self = advice }

  init(literalCapacity: Int, interpolationCount: Int) {}

  mutating func appendLiteral(_ literal: String) { text += literal }

  mutating func appendInterpolation(_ words: String) { text += words }

  mutating func appendInterpolation(_ other: Advice) {
    text += other.text
    commands += other.commands
  }

  mutating func appendInterpolation(command: String) {
    text += "'\(command)'"
    commands.append(command)
  }
}
