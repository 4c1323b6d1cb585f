import Foundation
import Sandbox
import TestKit
import Testing

@Suite struct ShortPathsTests {
  private let temporary: TemporaryDirectory
  private let place: String
  private let root: String

  init() throws {
    temporary = try TemporaryDirectory()
    place = temporary.path + "/t"
    root = temporary.path + "/" + String(repeating: "d", count: 60)
    for path in [place, root + "/1/work", root + "/2/work"] { try HostFiles.makeDirectories(path) }
  }

  @Test func leavesAShortPathAsItIs() {
    let paths = ShortPaths(places: [place])
    let directory = "/var/lib/carillon/worker/scratch/123456"
    #expect(paths.path(to: "work", in: directory) == directory + "/work")
    #expect(HostFiles.names(in: place).isEmpty)
  }

  @Test func linksEachAttemptFromTheFirstPlaceThatWorks() {
    let paths = ShortPaths(places: ["/proc", place])
    let found = [1, 2].map { paths.path(to: "work", in: "\(root)/\($0)") }
    #expect(found.allSatisfy { $0.hasPrefix(place) && !HostFiles.isLink($0) })
    #expect(
      found.map(HostFiles.resolved) == [1, 2].map { HostFiles.resolved("\(root)/\($0)/work") })
    paths.remove(root + "/1")
    #expect(found.map(HostFiles.isDirectory) == [false, true])
    #expect(paths.warning(about: "work", in: root) == nil)
    #expect(HostFiles.names(in: place).count == 1)
  }

  @Test func nextProcessRemovesOnlyTheLinksOfItsWorker() throws {
    _ = ShortPaths(places: [place]).path(to: "work", in: root + "/1")
    try HostFiles.makeDirectories(root + "2/1/work")
    let other = ShortPaths(places: [place]).path(to: "work", in: root + "2/1")
    ShortPaths(places: [place]).removeAll(in: root)
    #expect(HostFiles.names(in: place).count == 1 && HostFiles.isDirectory(other))
  }

  @Test func warnsOnlyIfAPathStaysTooLong() {
    let paths = ShortPaths(places: ["/proc", place], hidden: [temporary.path])
    #expect(paths.path(to: "work", in: root + "/1") == root + "/1/work")
    #expect(paths.warning(about: "work", in: root)?.contains("TMPDIR") == true)
    #expect(paths.warning(about: "work", in: "/var/lib/carillon/worker/scratch") == nil)
  }
}
