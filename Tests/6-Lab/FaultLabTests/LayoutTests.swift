import Testing

@testable import FaultLab

struct LayoutTests {
  @Test(arguments: [
    ("/usr/bin/failover", ["/usr/share/carillon/scenarios"], "/usr/bin"),
    ("/opt/c/bin/failover", ["/opt/c/share/carillon/scenarios"], "/opt/c/bin"),
    (
      "/usr/bin/failover", ["/usr/share/carillon/scenarios", "cluster/scenarios"], ".build/release"
    ),
    ("/usr/bin/failover", [], ".build/release"),
    ("/src/.build/debug/failover", ["/usr/share/carillon/scenarios"], ".build/release"),
  ])
  func aCheckoutComesBeforeAnInstallation(executable: String, files: [String], programs: String) {
    let layout = Layout(executable: executable, exists: files.contains)
    #expect(layout.programs == programs)
    #expect(layout.scenarios.hasPrefix("/") == programs.hasPrefix("/"))
  }
}
