import Messages
import Testing
import Units

@testable import StateMachine

@Suite struct BackupRoleTests {
  @Test func backupRoleCannotBeNarrowed() {
    var node = SingleNode.withTwoTeams()
    let results = (SingleNode.narrowings + [Binding()]).map { node.grant("b", .backup, $0) }
    #expect(results.map(\.isSuccess) == [false, false, false, true])
  }

  @Test func timeOfTheLastBackupSurvivesARestart() throws {
    var node = SingleNode()
    #expect(node.machine.lastBackup == nil)
    node.propose(.recordAudit, AuditCommand([.backupSent]).encoded())
    let time = node.machine.time
    node.tick(after: .hours(1))
    #expect(try node.reloaded().lastBackup == time)
  }
}
