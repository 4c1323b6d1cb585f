internal import ArgumentParser
internal import Control

/// Renders `--help`. ArgumentParser's own renderer breaks examples at any space, lists every alias, and
/// cannot give headings to the flags of a table.
struct HelpPage {
  let path: CommandPath
  var width = HelpPage.defaultWidth
  /// The word after `--help`: a subject, a flag or `all`. Only commands with subjects use it.
  var subject = ""

  private static let labelWidth = 28

  private static var defaultWidth: Int {
    min(100, max(50, Terminal.variable("COLUMNS").flatMap { Int($0) } ?? Terminal.width ?? 80))
  }

  var text: String {
    let discussion = Discussion(path.configuration.discussion)
    let prose = discussion.paragraphs.map { wrapped($0.text) + $0.verbatim }
    let examples = discussion.examples.flatMap { ShellLine.wrapped($0, to: width) }
    let exampleBlock = examples.isEmpty ? [] : ["Examples:"] + examples
    var blocks = [wrapped(path.configuration.abstract)]
    if path.isGroup {
      let command = path.defaultChild == nil ? "COMMAND" : "[COMMAND]"
      blocks += [["Usage: \(path.fullName) \(command) [OPTIONS]"], exampleBlock]
      blocks += commandBlocks + prose
      blocks.append(wrapped("Run '\(path.fullName) COMMAND --help' for the options of a command."))
    } else {
      let arguments = ArgumentInfo.all(of: path.command).filter { !$0.isHidden }
      // People who ask for `timeout` mean the job's limits, and not the global option.
      let subject = self.subject == "timeout" ? "timeouts" : self.subject
      let sections = HelpSection.all(arguments, of: path.command, subject: subject)
      let subjects = sections.map(\.subject).filter { !$0.isEmpty }
      let flag = "--" + subject
      let chosen = sections.filter {
        !subject.isEmpty && $0.subject == subject
          || $0.arguments.contains { $0.names.contains(flag) }
      }
      if subjects.allSatisfy({ $0 == "global" }) || subject == "all" {
        blocks += prose + [usage(arguments), exampleBlock] + sections.map { block($0) }
      } else if !chosen.isEmpty {
        blocks = [usage(arguments)] + chosen.map { block($0) }
      } else {
        let first = discussion.examples.prefix(2).flatMap { ShellLine.wrapped($0, to: width) }
        blocks += prose + [usage(arguments), ["Examples:"] + first]
        blocks += sections.dropFirst().filter(\.subject.isEmpty).map { block($0, isBrief: true) }
        blocks.append(
          wrapped("For more, use '--help all' or '--help SUBJECT'. Subjects:")
            + wrapped(subjects.joined(separator: ", "), indent: 2))
      }
    }
    return blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }.joined(
      separator: "\n\n")
  }

  /// - Parameter isBrief: whether to show only the first sentence about each flag.
  private func block(_ section: HelpSection, isBrief: Bool = false) -> [String] {
    ["\(section.title):"]
      + section.arguments.flatMap { argument -> [String] in
        let end = isBrief ? argument.meaning.firstRange(of: ". ")?.upperBound : nil
        return row(argument.label, String(argument.meaning[..<(end ?? argument.meaning.endIndex)]))
      }
  }

  private var commandBlocks: [[String]] {
    let column = (path.children.map(\.name.count).max() ?? 0) + 4
    let defaultName = path.defaultChild?.name
    return path.groups.map { title, commands in
      ["\(title):"]
        + commands.flatMap { command in
          let mark = command.name == defaultName ? " This is the default." : ""
          return row(command.name, command.configuration.abstract + mark, column: column)
        }
    }
  }

  private func usage(_ arguments: [ArgumentInfo]) -> [String] {
    let positional = arguments.filter { $0.kind == .positional }
    var words = [path.fullName] + positional.filter { !$0.followsTerminator }.map(\.label)
    words += arguments.filter { $0.kind == .option && !$0.isOptional }
      .map { "\($0.name) \($0.valueName.uppercased())" }
    if arguments.count > positional.count { words.append("[OPTIONS]") }
    words += positional.filter(\.followsTerminator).map(\.label)
    let lines = wrapped(words.joined(separator: " "), indent: 7)
    return ["Usage: " + lines[0].dropFirst(7)] + lines.dropFirst()
  }

  /// Returns a label with its text in a second column. A long label gets a line of its own.
  private func row(_ label: String, _ text: String, column: Int = HelpPage.labelWidth) -> [String] {
    let (start, lines) = ("  " + label, wrapped(text, indent: column))
    guard let first = lines.first, start.count + 2 <= column else { return [start] + lines }
    return [start + first.dropFirst(start.count)] + lines.dropFirst()
  }

  private func wrapped(_ text: String, indent: Int = 0) -> [String] {
    var lines: [String] = []
    for word in text.split(whereSeparator: \.isWhitespace) {
      if let last = lines.last, last.count + 1 + word.count <= width {
        lines[lines.count - 1] += " " + word
      } else {
        lines.append(String(repeating: " ", count: indent) + word)
      }
    }
    return lines
  }
}
