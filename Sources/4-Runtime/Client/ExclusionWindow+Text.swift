public import Messages
import Units

/// The one-line text form of a window, which `clusterctl` and the console accept.
extension ExclusionWindow {
  public static let example = "0 22 * * * for 8h in Europe/Berlin # night"

  /// Parses a window. The zone and the note are optional. The cluster validates the expression and
  /// the zone.
  public init?(text: String) {
    let parts = text.split(separator: " # ", maxSplits: 1, omittingEmptySubsequences: false)
    let words = (parts.first ?? "").split(whereSeparator: \.isWhitespace)
    guard let mark = words.firstIndex(of: "for"), mark > 0 else { return nil }
    let rest = Array(words[(mark + 1)...])
    guard rest.count == 1 || rest.count == 3 && rest[1] == "in",
      let duration = TimeSpan(text: rest[0])
    else { return nil }
    self.init(
      cron: words[..<mark].joined(separator: " "), span: duration,
      zone: rest.count == 3 ? String(rest[2]) : "", note: parts.count == 2 ? String(parts[1]) : "")
  }

  public var text: String {
    let remark = note.split(whereSeparator: \.isNewline).joined(separator: " ")
    return "\(cron) for \((span ?? .zero).exactText)" + (zone.isEmpty ? "" : " in \(zone)")
      + (remark.isEmpty ? "" : " # \(remark)")
  }
}
