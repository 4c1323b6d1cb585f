import Foundation
import Testing

/// Checks that every page of the manual can be found, and that every link leads somewhere.
@Suite struct ManualTests {
  static let manual = Tree.paths(in: "docs").filter { $0.hasSuffix(".md") }
  static let pages =
    ["README.md", "CONTRIBUTING.md"] + manual
    + ["Sources", "cluster"].flatMap(Tree.paths).filter { $0.hasSuffix(".md") }

  static func links(on page: String) throws -> [Link] {
    try Markdown(Tree.read(page)).links.compactMap { Link($0, on: page) }
  }

  /// Why the link leads nowhere; nil if it is good.
  static func problem(of link: Link) -> String? {
    guard FileManager.default.fileExists(atPath: Tree.root.appending(path: link.path).path) else {
      return "there is no file \(link.path)"
    }
    guard let anchor = link.anchor else { return nil }
    let anchors = Markdown((try? Tree.read(link.path)) ?? "").anchors
    return anchors.contains(anchor) ? nil : "\(link.path) has no heading for #\(anchor)"
  }

  @Test(arguments: ["docs", "docs/internals/decisions"])
  func indexListsEveryPage(of folder: String) throws {
    let index = "\(folder)/README.md"
    let listed = Set(try Self.links(on: index).map(\.path) + [index])
    let pages = Self.manual.filter { $0.hasPrefix(folder + "/") }
      .filter { !$0.dropFirst(folder.count + 1).contains("/") }
    #expect(pages.count > 20)
    for page in pages where !listed.contains(page) {
      Issue.record("\(page) is not in the index: add a row to \(index)")
    }
  }

  @Test func linksLeadToFilesAndHeadings() throws {
    for page in Self.pages {
      for link in try Self.links(on: page) {
        if let problem = Self.problem(of: link) { Issue.record("\(page): \(problem)") }
        if page.hasPrefix("docs/"), !link.path.hasPrefix("docs/") {
          Issue.record("\(page): the package ships only docs/, so name \(link.path) without a link")
        }
      }
    }
  }

  /// Comments, messages, units and alarms send people to pages too.
  @Test func pagesThatOtherFilesNameExist() {
    for path in ["Sources", "cluster", "proto", "tools"].flatMap(Tree.paths) {
      guard let text = try? Tree.read(path), text.range(of: ".md") != nil else { continue }
      let rests = ["docs/", "doc/carillon/"].flatMap {
        text.components(separatedBy: $0).dropFirst()
      }
      for rest in rests {
        let target = rest.prefix { $0.isLetter || $0.isNumber || "-_/.#".contains($0) }
          .trimmingCharacters(in: ["."])
        guard target.contains(".md"), let link = Link(target, on: "docs/README.md") else {
          continue
        }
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
    ("../schedules.md#overlap", true), ("#decisions", true), ("../images", true),
    ("schedules.md", false), ("../schedules.md#overlaps", false), ("#overlap", false),
  ])
  func deadLinksAreFound(target: String, isGood: Bool) throws {
    let link = try #require(Link(target, on: "docs/internals/decisions/README.md"))
    #expect((Self.problem(of: link) == nil) == isGood)
  }
}
