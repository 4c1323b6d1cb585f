internal import ArgumentParser

/// A command that `--watch` repeats.
package protocol WatchableCommand: ClusterCommand {
  var watching: WatchOption { get }
}

/// A list that shows all its entries unless `--limit` is given.
package protocol ListCommand: WatchableCommand {
  var listing: ListOptions { get }
}

extension ListCommand {
  package var watching: WatchOption { listing.watching }
}

package struct WatchOption: ParsableArguments {
  @Flag(
    name: [.short, .long], help: "Refresh the output every 2 seconds, until Ctrl-C or --timeout.")
  var watch = false

  package init() {}
}

package struct ListOptions: ParsableArguments {
  @Option(
    name: [.customShort("n"), .customLong("limit")],
    help: ArgumentHelp("The maximum number of entries to list. Default: 100,000.", valueName: "n"))
  private var givenLimit: Int?
  @OptionGroup var watching: WatchOption

  package init() {}

  var limit: Int { givenLimit ?? Listing<Never>.maximum }

  package func validate() throws {
    if limit < 1 { throw ValidationError("invalid limit \(limit): -n must be at least 1") }
  }

  /// Applies the limit to a list that was read completely, and reports any omitted entries.
  package func limited<Item>(_ items: [Item]) -> [Item] {
    if items.count > limit { Terminal.printError(Listing<Item>.notice(limit, "first", "-n")) }
    return Array(items.prefix(limit))
  }
}
