import Definitions
package import Units

/// The known hosts that the fleet runs of each job have left out.
package struct LeftOutHosts: Sendable {
  package struct Host: Sendable, Equatable {
    var name: Bytes
    /// When a run first left the host out.
    package var since: Instant

    package var text: String { String(decoding: name, as: UTF8.self) }
  }

  /// Further hosts are recorded by a later run, once some of these have returned or been forgotten.
  static let maxPerJob = 100

  private var jobs: [RecordID: [Host]] = [:]

  /// The job's hosts, in the order in which they were left out.
  package subscript(job: RecordID) -> [Host] { jobs[job] ?? [] }

  /// Returns the jobs that have left out a host, sorted by id.
  func jobs(without host: Bytes) -> [RecordID] {
    jobs.filter { $0.value.contains { $0.name == host } }.keys.sorted()
  }

  /// Returns whether anything has changed.
  @discardableResult
  mutating func set(_ hosts: [Host], of job: RecordID, _ output: inout ApplyOutput) -> Bool {
    guard hosts != self[job] else { return false }
    jobs[job] = hosts.isEmpty ? nil : hosts
    guard !hosts.isEmpty else {
      output.delete(Keys.key(.leftOutHosts, job))
      return true
    }
    var record = RecordWriter()
    record.byte(1)
    record.number(hosts.count)
    for host in hosts {
      record.blob(host.name)
      record.time(host.since)
    }
    output.put(Keys.key(.leftOutHosts, job), record.bytes)
    return true
  }

  mutating func load(_ job: RecordID, _ record: inout RecordReader) {
    jobs[job] = (0..<record.items()).map { _ in Host(name: record.blob(), since: record.time()) }
  }

  var memoryLines: [String] { jobs.map { "left out \($0) \($1)" }.sorted() }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (job, hosts) in jobs.sorted(by: { $0.key < $1.key }) {
      set(hosts.map { Host(name: $0.name, since: min($0.since, rewind.to)) }, of: job, &output)
    }
  }
}
