import Foundation

/// The programs under test.
package enum Products {
  /// Where the tests themselves were built.
  private static let built =
    URL(filePath: "/proc/self/exe").resolvingSymlinksInPath().deletingLastPathComponent().path

  /// `CARILLON_BIN`, or where the tests themselves were built.
  package static let directory = ProcessInfo.processInfo.environment["CARILLON_BIN"] ?? built

  package static var clusterd: String { directory + "/clusterd" }
  package static var clusterctl: String { directory + "/clusterctl" }
  package static var failover: String { directory + "/failover" }
  package static var slowDisk: String { directory + "/libSlowDisk.so" }

  /// The supervisor of handlers as a program of its own. Only tests use it.
  package static var sandboxHost: String { built + "/SandboxHost" }
}
