/// Where `failover` finds programs and scenarios that no flag names: in the checkout that it is run
/// from, or else beside itself if it is installed.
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

  /// The library that slows a disk down: a build has it beside the programs, a package under `lib`.
  static func slowDisk(beside programs: String) -> String {
    let installed = System.absolute(programs) + "/../lib/carillon/libSlowDisk.so"
    return System.exists(installed) ? installed : System.absolute(programs) + "/libSlowDisk.so"
  }
}
