/// Records from the pages of a list, up to a limit.
struct Listing<Item> {
  private(set) var items: [Item] = []
  private(set) var isWhole = false

  /// The limit of commands that have no flag for it.
  static var maximum: Int { 100_000 }

  /// - Parameter filter: what `page` asks for, to be shown if it is refused.
  /// - Parameter page: reads at most `size` records that follow a token, and returns the next
  ///   token.
  init(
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
    isWhole = token.isEmpty
  }

  /// The message that there are more records; nil if there are none. A script must not take a part
  /// for the whole list.
  /// - Parameter flag: the flag that raises the limit; nil if there is none.
  func truncationNotice(_ flag: String?) -> String? {
    isWhole ? nil : Listing.notice(items.count, "newest", flag)
  }

  /// - Parameter end: which end of the list is shown.
  static func notice(_ count: Int, _ end: String, _ flag: String?) -> String {
    let hint = flag.map { "; \($0) \(max(count, 1) * 20) lists up to that" } ?? ""
    return "the \(end) \(count) of more\(hint)"
  }

  func reportTruncation(_ flag: String? = nil) {
    if let notice = truncationNotice(flag) { Terminal.printError(notice) }
  }
}
