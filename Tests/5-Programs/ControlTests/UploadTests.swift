import Testing
import Units

@testable import Control

@Suite struct UploadTests {
  @Test(arguments: [(true, TimeSpan.hours(1), 3), (true, .zero, 2), (false, .hours(1), 1)])
  func onlyATransientBreakIsResumed(isTransient: Bool, limit: TimeSpan, expected: Int) async {
    var problem = Problem("n1 does not lead", status: .noLeader)
    problem.isTransient = isTransient
    var tries = 0
    let result: Void? = try? await ModuleApply.resuming(for: limit) {
      tries += 1
      if tries < 3 { throw problem }
    }
    #expect(tries == expected && (result != nil) == (expected == 3))
  }
}
