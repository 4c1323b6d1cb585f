import FoundationEssentials
import Glibc
import Units

/// The program behind `tools/fuzz`. It runs one target, and dies of the first input that fails.
@main enum Fuzz {
  /// Processor time, so that a busy machine is no hang. SIGPROF then ends the process.
  static let maxSecondsPerInput = 10

  static var targets: KeyValuePairs<String, () throws -> FuzzTarget> {
    [
      "frames": FuzzTarget.frames, "messages": FuzzTarget.messages, "json": FuzzTarget.json,
      "schemas": FuzzTarget.schemas, "filters": FuzzTarget.filters, "cron": FuzzTarget.cron,
      "crontabs": FuzzTarget.crontabs, "timers": FuzzTarget.timers,
      "manifests": FuzzTarget.manifests, "log": FuzzTarget.log, "backup": FuzzTarget.backup,
      "yaml": FuzzTarget.yaml,
    ]
  }

  static func main() throws {
    let arguments = Array(CommandLine.arguments.dropFirst())
    if arguments.isEmpty { return print(targets.map(\.key).joined(separator: "\n")) }
    let numbers = arguments.dropFirst(2).compactMap { UInt64($0) }
    guard let target = try targets.first(where: { $0.key == arguments[0] })?.value(),
      arguments.count == 2 || numbers.count == 3
    else {
      print("usage: fuzz [TARGET FILE [SEED INPUTS SECONDS]]; see tools/fuzz --help")
      exit(64)
    }
    if numbers.isEmpty { return print(try run(target, contents(of: arguments[1]))) }
    try search(
      target, saving: arguments[1], seed: numbers[0], maxInputs: numbers[1],
      until: .now + .seconds(numbers[2]))
  }

  static func contents(of path: String) throws -> Bytes {
    Bytes(try Data(contentsOf: URL(filePath: path)))
  }

  private static func run(_ target: FuzzTarget, _ input: Bytes) throws -> Verdict {
    var timer = itimerval()
    timer.it_value.tv_sec = maxSecondsPerInput
    unsafe setitimer(numericCast(ITIMER_PROF.rawValue), &timer, nil)
    return try target.run(input)
  }

  /// Each input is written before it runs, so that it outlasts any kind of death.
  private static func search(
    _ target: FuzzTarget, saving path: String, seed: UInt64, maxInputs: UInt64,
    until end: ContinuousClock.Instant
  ) throws {
    let file = unsafe open(path, O_WRONLY | O_CREAT, 0o644)
    func saveAndRun(_ input: Bytes) throws -> Verdict {
      let written = unsafe pwrite(file, input, input.count, 0)
      require(written == input.count && ftruncate(file, written) == 0, "\(path) can be written")
      return try run(target, input)
    }
    for input in target.seeds {
      let verdict = try saveAndRun(input)
      require(verdict.isAccepted, "a seed is valid: \(verdict)")
      var repaired = input
      target.repair(&repaired)
      require(repaired == input, "a repair leaves a valid input as it is")
    }
    var mutator = Mutator(target, seed: seed)
    var (inputs, accepted) = (0, 0)
    while inputs < maxInputs, .now < end {
      let input = mutator.next()
      let verdict = try saveAndRun(input)
      mutator.learn(verdict, of: input)
      inputs += 1
      if verdict.isAccepted { accepted += 1 }
    }
    let tenths = clock() / 100_000
    print(
      "\(inputs) inputs, \(accepted) accepted, \(mutator.corpus.count) kept, "
        + "\(tenths / 10).\(tenths % 10) s of CPU")
  }
}
