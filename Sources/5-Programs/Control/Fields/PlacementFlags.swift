package import ArgumentParser
package import Messages

/// The flags `--on` and `--prefer`, both as standalone options and as rows for a flag table.
package struct PlacementFlags: ParsableArguments {
  private static let onHelp =
    """
    Run only on this host, such as db1, or on workers that match a label or selector, such as \
    rack=b4. Can be repeated.
    """
  private static let preferHelp =
    """
    Prefer this host, or workers that match a label or selector. Other workers are used if these have no \
    capacity.
    """

  @Option(help: ArgumentHelp(onHelp, valueName: "host"), completion: Completion.placements) package
    var on: [String] = []
  @Option(help: ArgumentHelp(preferHelp, valueName: "host"), completion: Completion.placements)
  var prefer: [String] = []

  package init() {}

  package func placement() throws -> Placement? {
    let placement = Placement(
      required: try Self.selector(on, "on"), preferred: try Self.selector(prefer, "prefer"))
    return placement == Placement() ? nil : placement
  }

  /// Gives the flag of a selector field the syntax and help of these options.
  /// - Parameter canClear: whether an empty value removes the selector instead of being an error.
  static func adapting(_ row: FlagRow, canClear: Bool) -> FlagRow {
    let (path, flag) = (row.path, row.flag)
    var row = row.repeating
    (row.help, row.valueName) = (flag == "on" ? onHelp : preferHelp, "host")
    row.completion = Completion.placements
    row.read = { texts in canClear && texts == [""] ? [:] : [path: .text(try selector(texts, flag))]
    }
    return row
  }

  /// Combines the values of a flag into one selector.
  package static func selector(_ texts: [String], _ flag: String) throws(Problem) -> String {
    try ShortForm.selector(texts, flag)
  }
}

/// The flag that restricts a list of jobs, schedules or upcoming runs to some hosts.
struct HostFilterOption: ParsableArguments {
  @Option(
    name: [.long, .customLong("on")],
    help: "Show only what can run on these hosts, such as db1, db1,db2 or role=db.",
    completion: Completion.placements)
  var host: [String] = []

  func term() throws(Problem) -> String {
    host.isEmpty ? "" : FilterText.term("host", try PlacementFlags.selector(host, "host"))
  }
}
