import Foundation
import TestKit
import Testing
import Units

@testable import Sandbox

@Suite struct LimitTests {
  /// Whether this process may create control groups that limit memory.
  static let hasMemoryGroups: Bool = {
    var groups = ControlGroups(supervisor: SupervisorID(directory: "/probe"), wanted: true)
    defer { groups.removeAll() }
    return groups.limitsMemory
  }()

  /// Allocates and touches the given number of MiB, then sleeps.
  static func allocating(_ mebibytes: Int) -> String {
    "python3 -c 'import time; b = bytearray(\(mebibytes) << 20); time.sleep(600)'"
  }

  @Test(arguments: [true, false])
  func memoryLimitAppliesToAllProcessesTogether(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    // Each process stays below the limit, and only their sum exceeds it.
    let end = try fixture.run("\(Self.allocating(60)) & \(Self.allocating(60)) & wait; exit 1") {
      $0.limits.memory = .mebibytes(96)
    }
    #expect(end.reason == .memory)
  }

  /// A script without `set -e` continues after a step was killed. The reported reason must not
  /// depend on how soon the script then ends.
  @Test(
    .enabled(if: LimitTests.hasMemoryGroups, "without a control group nothing kills one step"),
    arguments: ["0", "0.4"])
  func reportsTheMemoryLimitIfOneStepWasKilled(_ pause: String) throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("\(Self.allocating(200)); sleep \(pause); echo done") {
      $0.limits.memory = .mebibytes(64)
    }
    #expect(end.reason == .memory)
  }

  @Test func endsAHandlerOverItsProcessorTime() throws {
    let fixture = try SupervisorFixture()
    let end = try fixture.run("ulimit -St; while :; do :; done") { $0.limits.cpuSeconds = 1 }
    #expect(end.reason == .cpu)
    #expect(end.signal == SIGXCPU)
    #expect(fixture.text(end.attempt, .output) == "1\n")
    // The kernel compares with whole ticks, of which a process on a shared core uses only a part.
    #expect(end.cpu >= .milliseconds(250))
  }

  @Test func limitsFileSizeAndOpenFiles() throws {
    let fixture = try SupervisorFixture()
    let size = try fixture.run("head -c 300000 /dev/zero > big") {
      $0.limits.fileSize = .kibibytes(100)
    }
    #expect(size.exitCode != 0)
    let attributes = try FileManager.default.attributesOfItem(atPath: fixture.directory + "/big")
    #expect(attributes[.size] as? Int == 102_400)
    let open = try fixture.run("ulimit -n; ulimit -c") { $0.limits.openFiles = 32 }
    #expect(fixture.text(open.attempt, .output) == "32\n0\n")
  }

  @Test(arguments: [true, false])
  func limitsProcesses(_ controlGroups: Bool) throws {
    let fixture = try SupervisorFixture(controlGroups: controlGroups)
    let script = "for i in $(seq 40); do sleep 600 & done; echo all; wait"
    let end = try fixture.run(script) { $0.limits.processes = 12 }
    // The fork fails (with a control group, or for a user other than root), or the sampling ends
    // the attempt.
    #expect(end.reason == .processes || end.exitCode != 0)
  }
}

@Suite struct ScratchTests {
  /// Runs a shell script and returns its exit status.
  static func shell(_ script: String) throws -> Int32 {
    let process = try Process.run(URL(fileURLWithPath: "/bin/sh"), arguments: ["-c", script])
    process.waitUntilExit()
    return process.terminationStatus
  }

  /// Tries a command and its opposite on an empty directory.
  static func mayRun(_ command: String, _ opposite: String) -> Bool {
    let script = """
      d=$(mktemp -d); { \(command) $d && \(opposite) $d; } 2> /dev/null; status=$?
      rmdir $d; exit $status
      """
    return (try? shell(script)) == 0
  }

  static let mayMount = mayRun("mount --bind $d", "umount")
  /// Only root may set this flag, and only some file systems have it.
  static let mayProtect = mayRun("chattr +i", "chattr -i")

  @Test func removesLinksDeepPathsAndClosedDirectories() throws {
    let parent = try TemporaryDirectory()
    let outside = parent.path + "/outside"
    try FileManager.default.createDirectory(
      atPath: outside, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o500])
    try Data().write(to: URL(fileURLWithPath: parent.path + "/kept"))
    let space = try ScratchSpace(root: parent.path + "/scratch")
    let path = try space.make(1)
    let fixture = try SupervisorFixture()
    // A path longer than the system allows, links to the outside, names like those that the remover
    // uses, and directories without permissions.
    let end = try fixture.run(
      """
      ln -s \(outside) link; ln -s \(parent.path)/kept file
      mkdir -p .removed-1/x .removed-2 shut/in; touch .removed-3 .removed-1/x/y shut/in/f
      ln -s \(outside) shut/in/link; chmod 000 shut/in shut
      i=0; while [ $i -lt 60 ]; do d=$(printf %0200d $i); mkdir $d; cd $d; touch f; i=$((i+1)); done
      """
    ) { $0.directory = path }
    #expect(end.exitCode == 0, "\(fixture.text(end.attempt, .error))")
    try space.remove(1)
    #expect(!FileManager.default.fileExists(atPath: path))
    #expect(FileManager.default.fileExists(atPath: parent.path + "/kept"))
    let mode = try FileManager.default.attributesOfItem(atPath: outside)[.posixPermissions]
    #expect(mode as? Int == 0o500)
  }

  /// A process that outlived its attempt may replace the directory that is being emptied.
  @Test func followsNoLinkThatAppearsDuringTheRemoval() throws {
    let parent = try TemporaryDirectory()
    let space = try ScratchSpace(root: parent.path + "/scratch")
    let (folder, outside) = (try space.make(1) + "/folder", parent.path + "/outside")
    let count = 20_000
    for directory in [folder, outside] {
      let script = "mkdir '\(directory)' && cd '\(directory)' && seq \(count) | xargs touch"
      #expect(try ScratchTests.shell(script) == 0)
    }
    let script = """
      os, argv = __import__("os"), __import__("sys").argv
      folder, away, outside = argv[1:]
      before = os.stat(folder).st_mtime_ns
      print("ready", flush=True)
      while os.stat(folder).st_mtime_ns == before: pass
      os.rename(folder, away)
      os.symlink(outside, folder)
      """
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = ["python3", "-c", script, folder, parent.path + "/away", outside]
    let output = Pipe()
    process.standardOutput = output
    process.standardError = FileHandle.nullDevice
    try process.run()
    #expect(output.fileHandleForReading.availableData.count > 0)
    // The link may be there only after the last pass. Then the directory is not empty.
    try? space.remove(1)
    process.waitUntilExit()
    #expect(try FileManager.default.contentsOfDirectory(atPath: outside).count == count)
  }

  @Test func removesNamesThatAreNotUTF8() throws {
    let parent = try TemporaryDirectory()
    let space = try ScratchSpace(root: parent.path + "/scratch")
    let path = try space.make(1)
    let fixture = try SupervisorFixture()
    let end = try fixture.run(
      #"mkdir "$(printf 'gr\374n')" && touch "$(printf 'gr\374n/\377')""#
    ) { $0.directory = path }
    #expect(end.exitCode == 0, "\(fixture.text(end.attempt, .error))")
    try space.remove(1)
    #expect(!FileManager.default.fileExists(atPath: path))
  }

  /// A handler that runs as root can mount other data in its directory.
  @Test(.enabled(if: ScratchTests.mayMount, "needs the right to mount"))
  func keepsDataThatIsMounted() throws {
    let parent = try TemporaryDirectory()
    let space = try ScratchSpace(root: parent.path + "/scratch")
    let path = try space.make(1)
    let fixture = try SupervisorFixture()
    let data = parent.path + "/da ta"
    let end = try fixture.run(
      """
      mkdir -p "\(data)" "a b/c" && echo precious > "\(data)/file" && mount --bind "\(data)" "a b/c"
      """
    ) { $0.directory = path }
    #expect(end.exitCode == 0, "\(fixture.text(end.attempt, .error))")
    try space.remove(1)
    #expect(!FileManager.default.fileExists(atPath: path))
    #expect(try String(contentsOfFile: data + "/file", encoding: .utf8) == "precious\n")
  }

  /// What cannot be removed stays (here because of a flag, usually because of its owner).
  /// Everything else goes.
  @Test(.enabled(if: ScratchTests.mayProtect, "needs the right to protect a directory"))
  func setsAsideWhatItMayNotRemove() throws {
    let parent = try TemporaryDirectory()
    let path = try ScratchSpace(root: parent.path + "/scratch").make(7)
    let made = try ScratchTests.shell(
      "mkdir \(path)/stays && touch \(path)/goes && chattr +i \(path)/stays")
    #expect(made == 0)
    defer { _ = try? ScratchTests.shell("chattr -R -i \(parent.path)") }
    for _ in 0..<2 {
      let again = try ScratchSpace(root: parent.path + "/scratch")
      #expect(again.leftBehind.count == 1)
      #expect(again.leftBehind.first?.contains("stays): ") ?? false)
      try FileManager.default.createDirectory(
        atPath: try again.make(7) + "/x", withIntermediateDirectories: false)
      try again.remove(7)
    }
    let left = try FileManager.default.contentsOfDirectory(atPath: parent.path + "/scratch/left-0")
    #expect(left == ["stays"])
    #expect(try ScratchTests.shell("chattr -R -i \(parent.path)") == 0)
    #expect(try ScratchSpace(root: parent.path + "/scratch").leftBehind.isEmpty)
  }

  @Test func removesFilesOfAnEarlierProcess() throws {
    let parent = try TemporaryDirectory()
    let path = try ScratchSpace(root: parent.path + "/scratch").make(7)
    try Data("old".utf8).write(to: URL(fileURLWithPath: path + "/file"))
    let again = try ScratchSpace(root: parent.path + "/scratch")
    #expect(try FileManager.default.contentsOfDirectory(atPath: again.root).isEmpty)
    _ = try again.make(7)
    #expect(throws: ScratchSpace.Failure.self) { try again.make(7) }
  }
}

@Suite struct FrameTests {
  @Test func decodesWhatItEncodes() throws {
    let end = HandlerExit(
      attempt: 3, reason: .memory, exitCode: -1, signal: 9, cpu: .seconds(1), wall: .seconds(2),
      peakMemory: .mebibytes(3), droppedOutput: 4, droppedResult: 5, droppedEvents: 6,
      survivorsKilled: 7)
    let reports: [SupervisorReport] = [
      .ready(enforced: ["a"], unenforced: []), .started(attempt: 1, pid: 2),
      .warning(attempt: 1, message: "slow"),
      .refused(attempt: 1, message: "no"),
      .output(attempt: 1, stream: .events, offset: 9, at: Instant(microseconds: 8), bytes: [1, 2]),
      .ended(end),
    ]
    var buffer = FrameBuffer()
    var read: [SupervisorReport] = []
    // Byte by byte: a frame must not be read before it is complete.
    for byte in reports.flatMap(\.encoded) {
      buffer.append([byte])
      while let frame = try buffer.next() { read.append(try SupervisorReport(frame: frame)) }
    }
    #expect(read == reports)
  }

  @Test func refusesTruncatedFrames() throws {
    let whole = SupervisorReport.ready(enforced: ["abc"], unenforced: ["d"]).encoded.dropFirst(4)
    for length in 0..<whole.count {
      #expect(throws: FrameError.self) { try SupervisorReport(frame: whole.prefix(length)) }
    }
    #expect(throws: FrameError.self) { try SupervisorReport(frame: whole + [0]) }
    var buffer = FrameBuffer()
    buffer.append([255, 255, 255, 127])
    #expect(throws: FrameError.self) { try buffer.next() }
  }
}
