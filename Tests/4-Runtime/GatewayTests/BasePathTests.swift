import Testing

@testable import Gateway

@Suite struct BasePathTests {
  @Test(arguments: [
    "carillon", "//host", "/a//b", "/a/../b", "/a b", "/a;b", "/a\"", "/ä", "/api", "/api/x",
    "/" + String(repeating: "a", count: 128),
  ])
  func refuses(_ path: String) { #expect(BasePath(path) == nil) }

  @Test func removesWholeSegmentsOnce() throws {
    let base = try #require(BasePath("/jobs/"))
    #expect(base.removed(from: "/jobs/jobs/x?a=1") == "/jobs/x?a=1")
    #expect(base.removed(from: "/jobs") == "/")
    #expect(base.removed(from: "/jobs?a=1") == "/?a=1")
    #expect(base.removed(from: "/jobsite") == nil)
    #expect(BasePath("/") == .root)
  }
}
