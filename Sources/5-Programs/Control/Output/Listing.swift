/// The records from the pages of a list, up to a limit.
package struct Listing<Item> {
  package private(set) var items: [Item] = []
  private(set) var isWhole = false

  /// The default limit.
  package static var maximum: Int { 100_000 }

  /// - Parameter filter: the filter that `page` uses, which is shown if the cluster rejects it.
  /// - Parameter page: reads about `size` records after a token, and returns the next token.
  package init(
    limit: Int = Listing.maximum, filter: String? = nil,
    page: (_ size: UInt32, _ token: String) async throws -> (items: [Item], next: String)
  ) async throws {
    var token = ""
    repeat {
      let size = UInt32(min(1_000, limit - items.count))
      let (found, next) = try await Problem.showing(filter: filter) { try await page(size, token) }
      items += found
      token = next
    } while !token.isEmpty && items.count < limit
    isWhole = token.isEmpty && items.count <= limit
    items.removeLast(max(0, items.count - limit))
  }

  /// Returns a message if the list is incomplete, so that nobody mistakes a part for the whole.
  /// - Parameter flag: the flag that raises the limit, or nil if there is none.
  func truncationNotice(_ flag: String?) -> String? {
    isWhole ? nil : Listing.notice(items.count, "first", flag)
  }

  /// - Parameter end: which end of the list is shown.
  static func notice(_ count: Int, _ end: String, _ flag: String?) -> String {
    let hint = flag.map { "; use \($0) \(max(count, 1) * 20) to list more" } ?? ""
    return "showing only the \(end) \(count) \(count == 1 ? "entry" : "entries")\(hint)"
  }

  func reportTruncation(_ flag: String? = nil) {
    if let notice = truncationNotice(flag) { Terminal.printError(notice) }
  }
}
