import Messages
import Testing
import Units

@testable import StateMachine

/// One machine version applies at every index, whatever newer versions a build knows.
@Suite struct MachineVersionTests {
  static func node(knows version: UInt32) -> SingleNode {
    var node = SingleNode(version: StateMachine.firstVersion)
    node.machine.knownVersion = version
    node.apply(entry: CommandBatch.founding(at: 12))
    return node
  }

  @Test func newerBuildActsAlikeUntilItsVersionIsInForce() throws {
    var older = MachineVersionTests.node(knows: 12)
    var newer = MachineVersionTests.node(knows: 13)
    for number in 0..<3 {
      #expect(older.job("job\(number)").isSuccess)
      #expect(newer.job("job\(number)").isSuccess)
    }
    #expect(older.machine.digest == newer.machine.digest)
    #expect(older.machine.metaRecord() == newer.machine.metaRecord())
    newer.propose(.raiseVersion, RaiseVersionCommand(13).encoded())
    #expect(newer.machine.version == 13)
    // From the next entry on the digest includes the version.
    var other = MachineVersionTests.node(knows: 13)
    for entry in newer.log.dropFirst() { other.apply(entry: entry) }
    #expect(other.machine.digest == newer.machine.digest)
    newer.tick(after: .seconds(1))
    other.apply(entry: newer.log[newer.log.count - 1])
    #expect(other.machine.digest == newer.machine.digest)
    #expect(other.machine.metaRecord() == newer.machine.metaRecord())
  }

  @Test func versionNeverFalls() {
    var node = MachineVersionTests.node(knows: 13)
    node.propose(.raiseVersion, RaiseVersionCommand(13).encoded())
    node.propose(.raiseVersion, RaiseVersionCommand(12).encoded())
    #expect(node.machine.version == 13)
  }

  @Test func olderBuildRefusesTheStoreOfANewerVersion() throws {
    var node = MachineVersionTests.node(knows: 13)
    #expect(node.job("a").isSuccess)
    node.propose(.raiseVersion, RaiseVersionCommand(13).encoded())
    var loader = StateMachine.Loader(knows: 13)
    try loader.add(Keys.meta, node.machine.metaRecord())
    #expect(try loader.finish().version == 13)
    var older = StateMachine.Loader(knows: 12)
    do throws(Failure) {
      try older.add(Keys.meta, node.machine.metaRecord())
      Issue.record("read")
    } catch {
      #expect(error.reason == .versionMismatch)
      #expect(error.message.hasPrefix("the state has machine version 13, but this build (release "))
    }
  }

  @Test func buildStopsAtAnUnknownVersionOrCommand() {
    var node = MachineVersionTests.node(knows: 12)
    node.propose(.raiseVersion, RaiseVersionCommand(13).encoded())
    #expect(node.output.unknown == .version(13, source: ""))
    var other = MachineVersionTests.node(knows: 12)
    var batch = CommandBatch()
    batch.append(Command(CommandHeader(.tick), body: []))
    batch.stamp(time: other.clock + .seconds(1), seed: 1)
    var bytes = batch.bytes
    // Changes the kind of the first command.
    bytes[22] = 0xE7
    bytes[23] = 0x03
    other.apply(entry: bytes)
    #expect(other.output.unknown == .kind(999))
  }

  @Test func malformedCommandIsRejected() {
    let whole = RaiseVersionCommand(13).encoded()
    #expect(RaiseVersionCommand(whole[...])?.version == 13)
    for count in 0..<whole.count { #expect(RaiseVersionCommand(whole[0..<count]) == nil) }
    #expect(RaiseVersionCommand((whole + [0])[...]) == nil)
  }
}
