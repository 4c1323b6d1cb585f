/// Where `failover` finds programs and scenarios by default: in the checkout that it is run from
/// or, if it is installed, next to its own executable.
public struct Layout: Sendable, Equatable {
  public var programs = ".build/release"
  public var scenarios = "cluster/scenarios"

  public static let current = Layout(
    executable: System.target(of: "/proc/self/exe") ?? "", exists: System.exists)

  init(executable: String, exists: (String) -> Bool) {
    let suffix = "/bin/failover"
    guard !exists(scenarios), executable.hasSuffix(suffix) else { return }
    let prefix = String(executable.dropLast(suffix.count))
    guard exists(prefix + "/share/carillon/scenarios") else { return }
    programs = prefix + "/bin"
    scenarios = prefix + "/share/carillon/scenarios"
  }

  /// Returns the path of the library that slows down a disk. It is next to the programs in a build,
  /// and under `lib` in a package. The library of `failover`'s own build is preferred, because that
  /// of an earlier release lacks some faults.
  static func slowDisk(beside programs: String) -> String {
    let executable = System.target(of: "/proc/self/exe") ?? ""
    let suffix = "/failover"
    let own = executable.hasSuffix(suffix) ? [String(executable.dropLast(suffix.count))] : []
    let paths = (own + [System.absolute(programs)]).flatMap {
      [$0 + "/../lib/carillon/libSlowDisk.so", $0 + "/libSlowDisk.so"]
    }
    return paths.first(where: System.exists) ?? System.absolute(programs) + "/libSlowDisk.so"
  }
}
