import Foundation
import Testing

/// Checks that an index lists every page of the manual, and that every link has a target.
@Suite struct ManualTests {
  static let mainIndex = "docs/README.md"
  static let decisionIndex = "docs/internals/decisions/README.md"
  static let manual = Tree.paths(in: "docs").filter { $0.hasSuffix(".md") }
  static let pages =
    ["README.md", "CONTRIBUTING.md"] + manual
    + ["Sources", "cluster"].flatMap(Tree.paths).filter { $0.hasSuffix(".md") }

  /// Each page is parsed once, although hundreds of links lead to some of them.
  static let parsed = Dictionary(
    uniqueKeysWithValues: pages.map { ($0, try? Markdown(Tree.read($0))) })

  static func markdown(_ page: String) throws -> Markdown {
    try parsed[page].flatMap { $0 } ?? Markdown(Tree.read(page))
  }

  static func links(on page: String) throws -> [Link] {
    try markdown(page).links.compactMap { Link($0, on: page) }
  }

  /// Returns why the link is dead, or nil if its file and heading exist.
  static func problem(of link: Link) -> String? {
    guard FileManager.default.fileExists(atPath: Tree.root.appending(path: link.path).path) else {
      return "there is no file \(link.path)"
    }
    guard let anchor = link.anchor else { return nil }
    let anchors = (try? markdown(link.path))?.anchors ?? []
    return anchors.contains(anchor) ? nil : "\(link.path) has no heading for #\(anchor)"
  }

  /// Returns why the link would be dead in the package, which ships `docs/` without `docs/internals`,
  /// or nil if the page may have this link. The index is exempt, because it lists the internals too.
  static func packagingProblem(of link: Link, on page: String) -> String? {
    guard isShipped(page), page != mainIndex, !isShipped(link.path) else { return nil }
    return "the package does not ship \(link.path): remove the link"
  }

  static func isShipped(_ path: String) -> Bool {
    path.hasPrefix("docs/") && !(path + "/").hasPrefix("docs/internals/")
  }

  /// Returns the index that must list the page.
  static func index(for page: String) -> String {
    page.hasPrefix("docs/internals/decisions/") && page != decisionIndex ? decisionIndex : mainIndex
  }

  @Test func everyPageIsInOneOfTheFiveFolders() {
    let folders = ["start", "guides", "operate", "reference", "internals"].map { "docs/\($0)/" }
    for page in Self.manual where page != Self.mainIndex && !folders.contains(where: page.hasPrefix)
    {
      Issue.record("move \(page) into one of \(folders.joined(separator: ", "))")
    }
  }

  @Test(arguments: [mainIndex, decisionIndex])
  func indexListsEveryPage(index: String) throws {
    let listed = Set(try Self.links(on: index).map(\.path) + [index])
    let pages = Self.manual.filter { Self.index(for: $0) == index }
    #expect(pages.count > 20)
    for page in pages where !listed.contains(page) {
      Issue.record("\(page) is not in the index: add a row to \(index)")
    }
  }

  @Test func linksLeadToFilesAndHeadings() throws {
    for page in Self.pages {
      for link in try Self.links(on: page) {
        if let problem = Self.problem(of: link) ?? Self.packagingProblem(of: link, on: page) {
          Issue.record("\(page): \(problem)")
        }
      }
    }
  }

  /// Comments, messages, systemd units and alarms also refer to pages of the manual.
  @Test func pagesThatOtherFilesNameExist() {
    for path in ["Sources", "cluster", "proto", "tools"].flatMap(Tree.paths) {
      // This file names a page that only the package has: see `stage_manual`.
      guard path != "cluster/package/clusterd.json" else { continue }
      guard let text = try? Tree.read(path), text.has(".md") else { continue }
      let rests = ["docs/", "doc/carillon/"].flatMap {
        text.components(separatedBy: $0).dropFirst()
      }
      for rest in rests {
        let target = rest.prefix { $0.isLetter || $0.isNumber || "-_/.#".contains($0) }
          .trimmingCharacters(in: ["."])
        guard target.contains(".md"), let link = Link(target, on: Self.mainIndex) else { continue }
        if let problem = Self.problem(of: link) { Issue.record("\(path): \(problem)") }
      }
    }
  }

  @Test func linksAndAnchorsAreReadOutsideCode() {
    let page = Markdown(
      """
      # Other clients' `module.json`, a list
      [one](a.md#b) `[not](code.md)` ![two
      lines](c.png)
      ```sh
      # no heading [not](block.md)
      ```
      ## Limits
      ### Limits
      """)
    #expect(page.links == ["a.md#b", "c.png"])
    #expect(page.anchors == ["other-clients-modulejson-a-list", "limits", "limits-1"])
  }

  @Test(arguments: [
    ("../testing.md#steps", true), ("#decisions", true), ("../../images", true),
    ("testing.md", false), ("../testing.md#step", false), ("#steps", false),
  ])
  func deadLinksAreFound(target: String, isGood: Bool) throws {
    let link = try #require(Link(target, on: Self.decisionIndex))
    #expect((Self.problem(of: link) == nil) == isGood)
  }

  @Test(arguments: [
    ("docs/guides/jobs.md", "../operate/nodes.md", true),
    ("docs/guides/jobs.md", "../internals/testing.md", false),
    ("docs/guides/jobs.md", "../internals", false),
    ("docs/guides/jobs.md", "../../CONTRIBUTING.md", false),
    ("docs/README.md", "internals/testing.md", true),
    ("docs/internals/testing.md", "../../CONTRIBUTING.md", true),
    ("CONTRIBUTING.md", "docs/internals/testing.md", true),
  ])
  func shippedPagesLinkOnlyToShippedFiles(page: String, target: String, isAllowed: Bool) throws {
    let link = try #require(Link(target, on: page))
    #expect((Self.packagingProblem(of: link, on: page) == nil) == isAllowed)
  }
}
