import Foundation
import Sandbox
import TestKit
import Testing

@Suite struct ShortPathsTests {
  private let temporary: TemporaryDirectory
  private let links: String
  private let root: String

  init() throws {
    temporary = try TemporaryDirectory()
    links = temporary.path + "/t"
    root = temporary.path + "/" + String(repeating: "d", count: 60)
    for path in [links, root + "/1/work", root + "/2/work"] { try HostFiles.makeDirectories(path) }
  }

  @Test func leavesAShortPathAsItIs() {
    let paths = ShortPaths(directories: [links])
    let directory = "/var/lib/carillon/worker/scratch/123456"
    #expect(paths.path(to: "work", in: directory) == directory + "/work")
    #expect(HostFiles.names(in: links).isEmpty)
  }

  @Test func linksEachAttemptFromTheFirstPlaceThatWorks() {
    let paths = ShortPaths(directories: ["/proc", links])
    let found = [1, 2].map { paths.path(to: "work", in: "\(root)/\($0)") }
    #expect(found.allSatisfy { $0.hasPrefix(links) && !HostFiles.isLink($0) })
    #expect(
      found.map(HostFiles.resolved) == [1, 2].map { HostFiles.resolved("\(root)/\($0)/work") })
    paths.remove(root + "/1")
    #expect(found.map(HostFiles.isDirectory) == [false, true])
    #expect(paths.warning(about: "work", in: root) == nil)
    #expect(HostFiles.names(in: links).count == 1)
  }

  @Test func nextProcessRemovesOnlyTheLinksOfItsWorker() throws {
    _ = ShortPaths(directories: [links]).path(to: "work", in: root + "/1")
    try HostFiles.makeDirectories(root + "2/1/work")
    let other = ShortPaths(directories: [links]).path(to: "work", in: root + "2/1")
    ShortPaths(directories: [links]).removeAll(in: root)
    #expect(HostFiles.names(in: links).count == 1 && HostFiles.isDirectory(other))
  }

  @Test func warnsOnlyIfAPathStaysTooLong() {
    let paths = ShortPaths(directories: ["/proc", links], hidden: [temporary.path])
    #expect(paths.path(to: "work", in: root + "/1") == root + "/1/work")
    #expect(paths.warning(about: "work", in: root)?.contains("TMPDIR") == true)
    #expect(paths.warning(about: "work", in: "/var/lib/carillon/worker/scratch") == nil)
  }
}
