import Testing
import Units

@testable import Sandbox

@Suite struct MountTableTests {
  static let table = MountTable(
    Bytes(
      #"""
      22 28 0:21 / /proc rw,relatime - proc proc rw
      28 1 254:0 / / rw,relatime shared:1 - ext4 /dev/vda rw
      40 28 254:1 / /data rw - ext4 /dev/vdb rw
      41 28 254:1 /carillon /var/lib/carillon rw - ext4 /dev/vdb rw
      42 28 254:1 /carillon/n1/keys /mnt/a\040b rw - ext4 /dev/vdb rw
      43 28 254:1 /carillonette /mnt/c rw - ext4 /dev/vdb rw
      44 28 254:2 /carillon /mnt/d rw - ext4 /dev/vdc rw
      damaged
      """#.utf8))

  @Test(
    arguments: [
      (
        "/var/lib/carillon/n1",
        ["/data/carillon/n1 /var/lib/carillon/n1", "/mnt/a b /var/lib/carillon/n1/keys"]
      ),
      (
        "/data/carillon/n1",
        ["/var/lib/carillon/n1 /data/carillon/n1", "/mnt/a b /data/carillon/n1/keys"]
      ),
      (
        "/mnt/a b",
        ["/data/carillon/n1/keys /mnt/a b", "/var/lib/carillon/n1/keys /mnt/a b"]
      ),
      (
        "/var/lib",
        ["/data/carillon /var/lib/carillon", "/mnt/a b /var/lib/carillon/n1/keys"]
      ),
      ("/etc/carillon", []), ("/mnt/d", []),
    ] as [(String, [String])])
  func findsTheOtherPathsToADirectory(_ directory: String, _ expected: [String]) {
    let found = MountTableTests.table.aliases(of: Bytes(directory.utf8)).map {
      String(decoding: $0.path + [32] + $0.original, as: UTF8.self)
    }
    #expect(found == expected)
  }

  @Test func findsTheMountsBelowADirectory() {
    let found = MountTableTests.table.mountPoints(in: Bytes("/mnt".utf8))
    #expect(found.map { String(decoding: $0, as: UTF8.self) } == ["/mnt/a b", "/mnt/c", "/mnt/d"])
    #expect(MountTableTests.table.mountPoints(in: []).count == 7)
  }
}
