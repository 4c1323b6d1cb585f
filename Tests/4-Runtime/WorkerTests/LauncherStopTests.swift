import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct LauncherStopTests {
  private func workerAfterRun() -> SimulatedWorker {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.step(.launcherStop(token: 5, .pending))
    worker.end(5)
    return worker
  }

  @Test func endIsReportedOnlyAfterTheStop() {
    var worker = workerAfterRun()
    #expect(worker.endReports.isEmpty)
    worker.step(.launcherStop(token: 5, .failing))
    #expect(worker.endReports.isEmpty && worker.state.held.count == 1)
    worker.step(.launcherStop(token: 5, .done))
    #expect(worker.endReports.count == 1)
  }

  @Test func drainTriesTheStopOnceAndDoesNotHandTheLeaseBack() {
    var worker = workerAfterRun()
    worker.step(.drain(until: worker.now))
    #expect(!worker.actions.contains(.finish))
    worker.step(.launcherStop(token: 5, .failing))
    #expect(worker.actions.contains(.finish))
    #expect(!worker.messages.map(\.body).contains(.goodbye))
  }
}
