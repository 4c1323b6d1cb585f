internal import ArgumentParser
internal import Control

/// The arguments under one heading of the help or the reference.
struct HelpSection {
  let title: String
  let arguments: [ArgumentInfo]
  var subject = ""

  /// The flags that many commands have, which follow a command's own flags.
  private static let routineFlags = ["--limit", "--watch", "--no-wait", "--dry-run", "--yes"]

  /// Sorts a command's arguments into sections. Positional arguments are first, and global options last.
  /// - Parameter subject: the subject whose section also gets the flags that an earlier section has.
  static func all(
    _ arguments: [ArgumentInfo], of command: any ParsableCommand.Type, subject: String? = nil
  ) -> [HelpSection] {
    var rest = arguments.filter { !$0.isGlobal }
    var sections: [HelpSection] = []
    func add(_ title: String, _ members: [ArgumentInfo], subject: String = "") {
      if !members.isEmpty {
        sections.append(HelpSection(title: title, arguments: members, subject: subject))
      }
      rest.removeAll(where: members.contains)
    }
    func named(_ names: [String]) -> [ArgumentInfo] {
      names.compactMap { name in rest.first { $0.name == name } }
    }
    add("Arguments", rest.filter { $0.kind == .positional })
    let plainCount = sections.count
    for heading in (command as? any HasFlagHeadings.Type)?.headings ?? [] {
      let source = heading.subject == subject ? arguments : rest
      let members = heading.flags.compactMap { flag in source.first { $0.name == "--" + flag } }
      add(heading.title, members, subject: heading.subject)
    }
    while let title = rest.compactMap(\.title).first {
      add(title, rest.filter { $0.title == title })
    }
    add(
      sections.count > plainCount ? "Other options" : "Options",
      rest.filter { !routineFlags.contains($0.name) } + named(routineFlags))
    add("Global options", arguments.filter(\.isGlobal), subject: "global")
    return sections
  }
}
