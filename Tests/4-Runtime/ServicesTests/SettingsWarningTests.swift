import Messages
import Testing

@testable import Services

@Suite struct SettingsWarningTests {
  @Test(arguments: [
    ([], 1), (["retention"], 1), (["retention.failed"], 0), (["retention.completed.age"], 0),
  ])
  func bytesThatAnUpgradeDoesNotStoreYetBringAWarning(mask: [String], count: Int) {
    let retention = Retention(completed: .init(bytes: 1), failed: .init())
    let request = UpdateSettingsRequest(settings: Settings(retention: retention), updateMask: mask)
    #expect(request.warningsDuringUpgrade.count == count)
  }
}
