import TestKit
import Testing
import Units

@testable import Sandbox

/// The memory limit gives the same verdict with and without control groups.
@Suite(.serialized) struct MemoryTests {
  private func run(_ python: String, _ controlGroups: Bool) throws -> (HandlerExit, String) {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let source = "import mmap, os, threading, time\n" + python
    let attempt = try fixture.start(["/usr/bin/env", "python3", "-c", source]) {
      $0.limits.memory = .mebibytes(64)
    }
    return (try fixture.end(of: attempt), fixture.text(attempt, .error))
  }

  /// Holds 32 MiB, and forks four children that run `child`.
  static func forking(_ child: String) -> String {
    """
    held = bytearray(b"x") * (32 << 20)
    for _ in range(4):
        if os.fork() == 0: \(child); os._exit(0)
    for _ in range(4): os.wait()
    """
  }

  static let within = [
    // Stacks, and address space as Java and Node reserve it.
    """
    reserved = mmap.mmap(-1, 1 << 30, mmap.MAP_PRIVATE)
    for _ in range(32): threading.Thread(target=time.sleep, args=[0.2]).start()
    """,
    forking("time.sleep(0.3)"),
    // The child of `posix_spawn` shares its parent's address space while it waits for the pipe.
    """
    held = bytearray(b"x") * (40 << 20)
    os.mkfifo("pipe")
    os.system("(sleep 0.4; : > pipe) &")
    action = (os.POSIX_SPAWN_OPEN, 0, "pipe", os.O_RDONLY, 0)
    os.waitpid(os.posix_spawn("/bin/true", ["true"], {}, file_actions=[action]), 0)
    """,
  ]

  @Test(arguments: MemoryTests.within, [true, false])
  func completesWithinTheLimit(_ python: String, _ controlGroups: Bool) throws {
    let (end, errors) = try run(python, controlGroups)
    #expect(end.reason == .exited && end.exitCode == 0, "\(errors)")
    #expect(end.peakMemory < .mebibytes(64))
  }

  static let beyond = [
    // It stops at 1 GiB, so that a failure does not harm the machine.
    "held = [bytearray(b'x') * (8 << 20) for _ in range(128)]; time.sleep(600)",
    forking("held[::4096] = bytes(8192); time.sleep(600)"),
    "shared = mmap.mmap(-1, 96 << 20); shared[::4096] = bytes(24576); time.sleep(600)",
  ]

  @Test(arguments: MemoryTests.beyond, [true, false])
  func endsBeyondTheLimit(_ python: String, _ controlGroups: Bool) throws {
    let (end, errors) = try run(python, controlGroups)
    #expect(end.reason == .memory, "\(errors)")
    #expect(end.peakMemory > .mebibytes(60) && end.peakMemory < .mebibytes(512))
  }

  @Test(arguments: [true, false])
  func reportsWhatAllProcessesUsed(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    // Nobody waits for these two. One ends before the handler, and the other one is killed after it.
    let source = """
      import os, sys, time
      held = bytearray(b"x") * (40 << 20)
      while time.process_time() < 0.2: pass
      open(sys.argv[1], "w")
      while sys.argv[1] == "b" or not os.path.exists("end"): time.sleep(0.02)
      """
    let end = try fixture.run(
      """
      (python3 -c '\(source)' a & echo $! > pid; python3 -c '\(source)' b &)
      until [ -e a ] && [ -e b ]; do sleep 0.05; done
      for sample in $(seq 20); do sleep 0.05; done
      : > end; while [ -e /proc/$(cat pid) ]; do sleep 0.05; done
      """)
    #expect(end.survivorsKilled == 1)
    #expect(end.cpu >= .milliseconds(380) && end.cpu < end.wall * 2)
    #expect(end.peakMemory >= .mebibytes(75) && end.peakMemory < .mebibytes(120))
  }
}

@Suite struct MemoryMeterTests {
  private func sample(_ lower: UInt64, _ upper: UInt64) -> MemorySample {
    MemorySample(lowerBound: lower << 20, upperBound: upper << 20)
  }

  private func at(_ milliseconds: Int64) -> Monotonic {
    Monotonic.zero + .seconds(1) + .milliseconds(milliseconds)
  }

  @Test func samplesMoreOftenNearTheLimit() {
    var meter = MemoryMeter(limit: 1 << 30)
    #expect(meter.interval == .milliseconds(100))
    let step = meter.sampled(sample(1_000, 1_000), now: at(0))
    #expect(step == .wait && meter.interval == .milliseconds(10))
    #expect(MemoryMeter(limit: nil).interval == nil)
  }

  @Test func killsOneLargeProcessWithoutWaitingForAMeasurement() {
    var meter = MemoryMeter(limit: 100 << 20)
    let steps = [
      meter.sampled(sample(60, 120), now: at(0)), meter.sampled(sample(90, 150), now: at(10)),
      meter.sampled(sample(101, 161), now: at(20)),
    ]
    #expect(steps == [.measure, .wait, .kill])
  }

  @Test(arguments: [70, 130] as [UInt64])
  func needsTwoMeasurementsOverTheLimit(_ second: UInt64) {
    var meter = MemoryMeter(limit: 100 << 20)
    let steps = [
      meter.sampled(sample(60, 300), now: at(0)), meter.measured(120 << 20, now: at(1)),
      meter.sampled(sample(60, 300), now: at(1)), meter.measured(second << 20, now: at(2)),
    ]
    #expect(steps == [.measure, .measure, .measure, second > 100 ? .kill : .wait])
    #expect(meter.peak == second << 20)
  }

  @Test func restsBetweenSlowMeasurementsUnlessMemoryGrows() {
    var meter = MemoryMeter(limit: 100 << 20)
    _ = meter.sampled(sample(60, 300), now: at(0))
    _ = meter.measured(60 << 20, now: at(500))
    var growing = meter
    let steps = [
      meter.sampled(sample(60, 300), now: at(2_400)),
      meter.sampled(sample(60, 300), now: at(2_500)),
      growing.sampled(sample(80, 350), now: at(510)),
    ]
    #expect(steps == [.wait, .measure, .measure])
  }

  @Test(arguments: [(40, .measure), (4_000, .wait)] as [(UInt64, MemoryMeter.Step)])
  func slowMeasurementDelaysTheNextOneOnlyIfTheMemoryIsLarge(size: UInt64, step: MemoryMeter.Step) {
    var meter = MemoryMeter(limit: nil)
    let steps = [
      meter.sampled(sample(size / 2, size), now: at(0)), meter.measured(size << 20, now: at(200)),
      meter.sampled(sample(size, size * 2), now: at(300)),
    ]
    #expect(steps == [.measure, .wait, step])
  }

  @Test func takesTheUpperBoundIfNothingCanBeMeasured() {
    var meter = MemoryMeter(limit: 100 << 20)
    let steps = (0..<2).flatMap { _ in
      [meter.sampled(sample(60, 120), now: at(0)), meter.measured(nil, now: at(0))]
    }
    #expect(steps == [.measure, .measure, .measure, .kill])
  }
}
