import Foundation

/// The links and the headings of a Markdown page.
struct Markdown {
  /// The targets of inline links and images, as written.
  private(set) var links: [String] = []
  /// The anchors that GitHub gives the headings.
  private(set) var anchors: Set<String> = []

  init(_ text: String) {
    var isInBlock = false
    var prose = ""
    for line in text.split(separator: "\n") {
      if line.trimmed.hasPrefix("```") {
        isInBlock.toggle()
      } else if !isInBlock {
        if line.hasPrefix("#") { addAnchor(for: line.drop { $0 == "#" }.trimmed) }
        prose += line + "\n"
      }
    }
    // Code spans are the odd parts, and have no links.
    let parts = prose.components(separatedBy: "`").enumerated().filter { $0.offset % 2 == 0 }
    links = parts.map(\.element).joined().components(separatedBy: "](").dropFirst().map { rest in
      String(rest.prefix { $0 != ")" })
    }
  }

  private mutating func addAnchor(for heading: Substring) {
    let kept = heading.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
    let plain = kept.replacingOccurrences(of: " ", with: "-")
    var anchor = plain
    var repeats = 0
    while !anchors.insert(anchor).inserted {
      repeats += 1
      anchor = "\(plain)-\(repeats)"
    }
  }
}

/// A link's target within the repository.
struct Link: Equatable {
  /// Relative to the repository's root.
  let path: String
  let anchor: String?

  /// Nil if the target is a URL.
  init?(_ target: String, on page: String) {
    guard !target.contains("://") else { return nil }
    let parts = target.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
    anchor = parts.count > 1 ? String(parts[1]) : nil
    var names = page.split(separator: "/")
    if !parts[0].isEmpty { names.removeLast() }
    for name in parts[0].split(separator: "/") where name != "." {
      if name == "..", !names.isEmpty { names.removeLast() } else { names.append(name) }
    }
    path = names.joined(separator: "/")
  }
}
