import Definitions
import Units

extension StateMachine {
  static let maxBundles = 1_000

  /// Stores one chunk of a bundle. Chunks must arrive in order, and a chunk that is already stored
  /// is ignored.
  mutating func putBundleChunk(
    _ command: BundleChunkCommand, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = modules.bundle(command.bundle)
    var bundle = index.map { modules.bundles[$0] } ?? BundleState(hash: command.bundle)
    let isFull = index == nil && modules.bundles.count >= StateMachine.maxBundles
    let abandoned = isFull ? abandonedBundle : nil
    let unused = isFull && abandoned == nil ? unusedVersion : nil
    guard !isFull || abandoned != nil || unused != nil else {
      throw .quota(.bundle, count: modules.bundles.count)
    }
    if bundle.isComplete || command.chunk < bundle.chunks {
      return answer(.bundle(bundle), &output)
    }
    guard command.chunk == bundle.chunks else {
      throw .chunkGap(chunks: bundle.chunks, given: command.chunk, received: bundle.size)
    }
    let isWhole = command.bytes.count == BundleChunkCommand.chunkBytes
    guard isWhole || command.isLast && command.bytes.count < BundleChunkCommand.chunkBytes else {
      throw .chunkSize(bytes: command.bytes.count)
    }
    guard bundle.size + UInt64(command.bytes.count) <= BundleChunkCommand.bundleSizeLimit else {
      throw .tooLarge(
        "data", bytes: bundle.size + UInt64(command.bytes.count),
        maximum: BundleChunkCommand.bundleSizeLimit)
    }
    var hash = SHA256(state: bundle.state, count: bundle.size)
    hash.update(command.bytes[...])
    if command.isLast {
      let whole = hash.finish()
      guard whole == command.bundle else {
        if let index { dropBundle(at: index, &output) }
        throw .bundleCorrupt(found: whole, named: command.bundle)
      }
      bundle.isComplete = true
    } else {
      bundle.state = hash.state
    }
    if let abandoned { dropBundle(abandoned, &output) }
    if let unused { deleteVersions(withBundleOf: unused, &output) }
    if index == nil { bundle.created = time }
    bundle.chunks += 1
    bundle.size += UInt64(command.bytes.count)
    output.insert(Keys.bundleChunk(command.bundle, command.chunk), command.bytes)
    output.put(Keys.key(.bundle, command.bundle), bundle.encoded())
    modules.put(bundle)
    return answer(.bundle(bundle), &output)
  }

  /// The oldest upload that no module uses, if there are more such uploads than deploys in progress
  /// can explain. Without this, one operator's uploads could push out the history of every module.
  private var abandonedBundle: ContentHash? {
    guard version.follows(settled: .abandonedBundlesAreRemoved) else { return nil }
    let used = Set(
      modules.modules.flatMap(\.bundles)
        + jobs.versions.filter { $0.job >= 0 }.map(\.definition.bundle))
    let unnamed = modules.bundles.filter { !used.contains($0.hash) }
    return unnamed.count < 16
      ? nil : unnamed.min { ($0.created, $0.hash) < ($1.created, $1.hash) }?.hash
  }

  private mutating func dropBundle(at index: Int, _ output: inout ApplyOutput) {
    let bundle = modules.bundles.remove(at: index)
    output.delete(Keys.key(.bundle, bundle.hash))
    for chunk in 0..<bundle.chunks { output.delete(Keys.bundleChunk(bundle.hash, chunk)) }
  }

  /// Drops a bundle unless a module or the definition of a live execution uses it.
  mutating func dropBundle(_ hash: ContentHash, _ output: inout ApplyOutput) {
    guard hash != .zero, let index = modules.bundle(hash),
      !modules.modules.contains(where: { $0.bundles.contains(hash) }),
      !jobs.versions.contains(where: { $0.job >= 0 && $0.definition.bundle == hash })
    else { return }
    dropBundle(at: index, &output)
  }
}
