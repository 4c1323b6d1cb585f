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
  /// and under `lib` in a package.
  static func slowDisk(beside programs: String) -> String {
    let installed = System.absolute(programs) + "/../lib/carillon/libSlowDisk.so"
    return System.exists(installed) ? installed : System.absolute(programs) + "/libSlowDisk.so"
  }
}
