import Messages
import Units

extension HTML {
  /// Shows a principal. `RequestContext.namingPeople` later replaces an issuer's user by their address.
  static func person(_ principal: String) -> HTML {
    guard principal.hasPrefix("user:") else { return .excerpt(principal) }
    var markup: HTML = #"<bdi title="\#(value: principal)">\#(principal)</bdi>"#
    markup.people = [principal]
    return markup
  }
}

extension RequestContext {
  /// Looks up all people in the markup with one call. If that fails, their principals remain.
  func namingPeople(in markup: HTML) async -> Bytes {
    let bytes = markup.bytes
    guard !markup.people.isEmpty else { return bytes }
    let people = Array(Set(markup.people).prefix(1_000))
    let found: DisplayNames? = try? await read(
      Methods.AccessService.getDisplayNames, GetDisplayNamesRequest(principals: people))
    var names: [ArraySlice<UInt8>: HTML] = [:]
    for (principal, name) in zip(people, found?.names ?? []) {
      let old: HTML = #"bdi title="\#(value: principal)">\#(principal)"#
      names[old.bytes[...]] = #"bdi title="\#(value: principal)">\#(name)"#
    }
    // Text is escaped, so each of these bytes begins a tag.
    let pieces = bytes.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
    return Bytes(pieces.map { names[$0]?.bytes[...] ?? $0 }.joined(separator: "<".utf8))
  }
}
