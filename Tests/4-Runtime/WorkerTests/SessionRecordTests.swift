import Sandbox
import Testing
import Units

@testable import Worker

/// What a worker concludes from the record of its predecessor.
@Suite struct SessionRecordTests {
  private static let host = WorkerSite(
    hostName: "db1", machine: "m", kernelBootID: "k", pidNamespace: HostProcesses.hostPIDNamespace,
    user: 100, process: ProcessIdentity(pid: 7, start: 9), directory: "/var/lib/a b\n")
  private static let container = WorkerSite(
    hostName: "c", kernelBootID: "k", declaredBootID: "1", pidNamespace: "pid:[1]", user: 100,
    process: ProcessIdentity(pid: 7, start: 9), directory: "/data")

  /// Returns nil for `unknown`.
  private func conclusion(
    _ site: WorkerSite, inode: UInt64 = 5, _ change: (inout WorkerSite) -> Void
  ) -> SessionRecord.Conclusion? {
    var current = site
    change(&current)
    let record = SessionRecord(session: "s", workerName: "w", inode: 5, site: site)
    let conclusion = record.conclusion(at: current, inode: inode)
    if case .unknown = conclusion { return nil }
    return conclusion
  }

  @Test func sameBootAndNamespaceNeedALookAtTheProcesses() {
    #expect(conclusion(Self.host) { _ in } == .searchProcesses)
    #expect(conclusion(Self.host) { $0.hostName = "renamed" } == .searchProcesses)
    #expect(conclusion(Self.container) { $0.declaredBootID = "2" } == .searchProcesses)
    #expect(conclusion(Self.host) { $0.user = 0 } == .searchProcesses)
    #expect(conclusion(Self.host) { $0.user = 101 } == nil)
  }

  @Test func anotherKernelBootCountsOnlyOnTheSameMachine() {
    #expect(conclusion(Self.host) { $0.kernelBootID = "2" } == .rebooted)
    #expect(conclusion(Self.host) { ($0.kernelBootID, $0.machine) = ("2", "other") } == nil)
    #expect(conclusion(Self.host) { ($0.kernelBootID, $0.hostName) = ("2", "db2") } == nil)
    #expect(conclusion(Self.host) { $0.kernelBootID = "" } == nil)
    var withoutMachineID = Self.host
    withoutMachineID.machine = ""
    #expect(conclusion(withoutMachineID) { $0.kernelBootID = "2" } == .rebooted)
    #expect(conclusion(Self.container) { $0.kernelBootID = "2" } == nil)
    #expect(
      conclusion(Self.container) { ($0.kernelBootID, $0.declaredBootID) = ("2", "2") } == .rebooted)
  }

  @Test func anotherContainerNeedsANewBootIDUnlessItsWorkerWasItsFirstProcess() {
    let other = "pid:[2]"
    #expect(conclusion(Self.container) { $0.pidNamespace = other } == nil)
    #expect(
      conclusion(Self.container) { ($0.pidNamespace, $0.declaredBootID) = (other, "") } == nil)
    #expect(
      conclusion(Self.container) { ($0.pidNamespace, $0.declaredBootID) = (other, "2") }
        == .rebooted)
    var first = Self.container
    first.process.pid = 1
    #expect(conclusion(first) { $0.pidNamespace = other } == .processesGone)
  }

  @Test func copiedRecordShowsNothing() {
    #expect(conclusion(Self.host, inode: 6) { _ in } == nil)
    #expect(conclusion(Self.host, inode: 6) { $0.kernelBootID = "2" } == nil)
  }

  @Test func onlyACompleteRecordIsRead() {
    let record = SessionRecord(session: "s", workerName: "wörker", inode: .max, site: Self.host)
    let bytes = record.encoded()
    #expect(SessionRecord(bytes) == record)
    #expect(bytes.indices.allSatisfy { SessionRecord(Bytes(bytes[..<$0])) == nil })
  }
}
