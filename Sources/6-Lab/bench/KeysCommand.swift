import ArgumentParser
import Queries
import StateMachine
import Units

struct KeysCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "keys",
    abstract: "Measure the table of idempotency keys in virtual time. Needs no cluster.",
    discussion: """
      Applies one empty command with a new key per log entry, with a new cluster's settings. Then \
      replaces the state as a snapshot does. The load time does not include reading from disk.
      """)

  @Option(help: "The number of keys per second.") var rate = 700
  @Option(help: "The virtual duration. Keys expire after 24 hours.") var hours = 26

  private static let start = Instant(seconds: 1_800_000_000)
  /// The number of entries that are timed together, because reading the clock costs as much as an entry.
  private static let entriesPerSample = 100

  func validate() throws {
    guard (1...100_000).contains(rate), (1...10_000).contains(hours) else {
      throw ValidationError("--rate must be 1 to 100000, and --hours 1 to 10000")
    }
  }

  func run() throws {
    var machine = StateMachine()
    var output = ApplyOutput()
    let raise = RaiseVersionCommand(StateMachine.newestVersion).encoded()
    apply(Command(CommandHeader(.raiseVersion), body: raise), &machine, &output)
    let settings = Array(output.changes)
    let baseline = try peakMemory()
    // The entries whose keys were stored.
    var accepted: [Range<UInt64>] = []
    var (refusals, maxKeys, maxPause) = (0, UInt64(0), 0.0)
    let total = rate * hours * 3_600
    let began = threadCPU()
    for _ in 0..<total / Self.entriesPerSample {
      let before = threadCPU()
      for _ in 0..<Self.entriesPerSample {
        let entry = machine.index.next().rawValue
        apply(command(entry), &machine, &output)
        guard case .success = output.outcomes[0] else {
          refusals += 1
          continue
        }
        let first = accepted.last?.upperBound == entry ? accepted.removeLast().lowerBound : entry
        accepted.append(first..<entry + 1)
      }
      maxPause = max(maxPause, threadCPU() - before)
      maxKeys = max(maxKeys, machine.keyUsage.count)
    }
    report("writes", total)
    report("refusals", refusals)
    report("peak number of keys", maxKeys)
    report("CPU per entry, ns", Int((threadCPU() - began) * 1e9) / total)
    report("longest pause (\(Self.entriesPerSample) entries), µs of CPU", Int(maxPause * 1e6))
    report("peak memory of the process, MiB", try peakMemory() >> 20)
    report("bytes per key", Double((try peakMemory() - baseline) * 10 / Int(maxKeys)) / 10)

    let stored = accepted.joined().dropFirst(total - refusals - Int(machine.keyUsage.count))
    let seconds = try reload(&machine, settings, entries: stored)
    report("load time, ms of CPU", Int(seconds * 1e3))
    report("peak memory including the load, MiB", try peakMemory() >> 20)
    for entry in stored where entry % 1_000 == 0 {
      guard machine.mayKnowKey(key(entry).scope) else {
        throw BenchFailure("the key of entry \(entry) is missing after the load")
      }
    }
  }

  private func key(_ entry: UInt64) -> CommandHeader.Idempotency {
    var random = SeededGenerator(seed: entry)
    return .init(scope: Hash128(high: random.next(), low: random.next()), body: .zero)
  }

  private func command(_ entry: UInt64) -> Command {
    Command(CommandHeader(.tick, idempotency: key(entry)))
  }

  private func time(_ entry: UInt64) -> Instant {
    Self.start + .microseconds(Int64(entry) * 1_000_000 / Int64(rate))
  }

  private func apply(_ command: Command, _ machine: inout StateMachine, _ output: inout ApplyOutput)
  {
    let index = machine.index.next()
    var batch = CommandBatch(reservingCapacity: 128)
    batch.append(command)
    batch.stamp(time: time(index.rawValue), seed: 1)
    output.removeAll()
    machine.apply(index: index, term: Term(1), batch: batch.bytes, into: &output)
  }

  /// Returns the loader's CPU seconds. The records are encoded again, because keeping them would take
  /// more memory than the table.
  private func reload(
    _ machine: inout StateMachine, _ settings: [Change], entries: some Sequence<UInt64>
  ) throws -> Double {
    machine.discardKeys()
    var loader = StateMachine.Loader()
    try loader.add(Keys.meta, machine.metaRecord())
    for change in settings { try loader.add(change.key, change.value ?? []) }
    var seconds = 0.0
    var (entries, page) = (entries.makeIterator(), [StoreRecord]())
    repeat {
      page.removeAll(keepingCapacity: true)
      while page.count < 1_024, let entry = entries.next() {
        let id = RecordID(index: LogIndex(entry), position: 1)
        page.append(key(entry).record(id, at: time(entry)))
      }
      let before = threadCPU()
      for record in page { try loader.add(record.key, record.value) }
      seconds += threadCPU() - before
    } while !page.isEmpty
    let before = threadCPU()
    machine = try (consume loader).finish()
    return seconds + threadCPU() - before
  }

  /// The largest resident size that the process has had, in bytes.
  private func peakMemory() throws -> Int {
    let line = readFile("/proc/self/status")?.split(separator: "\n").first {
      $0.hasPrefix("VmHWM:")
    }
    guard let line, let kibibytes = Int(String(line).filter(\.isNumber)) else {
      throw BenchFailure("cannot read the peak memory from /proc/self/status")
    }
    return kibibytes << 10
  }

  private func report(_ name: String, _ value: some CustomStringConvertible) {
    BenchCommand.printAtOnce(column(value, 10) + "  " + name)
  }
}
