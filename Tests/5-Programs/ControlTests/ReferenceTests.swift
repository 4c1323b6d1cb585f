import Foundation
import TestKit
import Testing

@testable import Control
@testable import ControlMain

@Suite struct ReferenceTests {
  @Test func pageOfTheManualIsCurrent() throws {
    let file = URL(filePath: Repository.path("docs/reference/clusterctl.md"))
    let page = Reference.page()
    let isCurrent = try String(contentsOf: file, encoding: .utf8) == page
    #expect(isCurrent, "it is stale: clusterctl reference > docs/reference/clusterctl.md")
    for (words, _) in CommandTests.leaves {
      #expect(page.contains("# \(words.joined(separator: " "))\n"))
    }
    for row in JobOptions.rows {
      #expect(page.contains("\(row.flag) ") || page.contains("]\(row.flag)`"))
    }
    #expect(page.components(separatedBy: "`--tls-key FILE`").count == 2)
  }
}
