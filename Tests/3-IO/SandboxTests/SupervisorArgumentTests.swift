import Testing

@testable import Sandbox

@Suite struct SupervisorArgumentTests {
  @Test func supervisorReadsItsOptionsInAnyOrder() {
    let options = SupervisorMain.Options(controlGroups: false, hidden: ["/a b", "/c"])
    #expect(SupervisorMain.Options(options.arguments[...]) == options)
    #expect(SupervisorMain.Options(["hide", "/a b", "no-control-groups", "hide", "/c"]) == options)
    #expect(SupervisorMain.Options([]) == SupervisorMain.Options())
  }

  @Test(arguments: [["hide"], ["hide", "a"], ["hide", ""], ["/a"], ["no-groups"]])
  func supervisorRefusesOtherOptions(_ arguments: [String]) throws {
    // Otherwise the tests themselves would become a supervisor below.
    try #require(SupervisorMain.Options(arguments[...]) == nil)
    #expect(SupervisorMain.run(["clusterd", SupervisorMain.argument, "/tmp"] + arguments) == 64)
  }

  @Test func startRefusesARelativeDirectory() {
    #expect(throws: SupervisorProcess.Failure.self) {
      try SupervisorProcess(directory: "/tmp", hiding: ["pki/n1"])
    }
  }
}
