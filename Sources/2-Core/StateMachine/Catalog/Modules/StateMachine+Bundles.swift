import Messages
public import Units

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
      return answer(output) { Rendering.uploaded(bundle) }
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
    return answer(output) { Rendering.uploaded(bundle) }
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

  /// Whether the principal's workers may run code from the bundle, and may therefore download it.
  public func mayDownload(_ hash: ContentHash, as principal: String) -> Bool {
    let rights = access.rights(of: principal)
    func servesModule(_ module: ModuleState) -> Bool {
      module.bundles.contains(hash) && rights.has(.worker, over: AccessTarget(module: module.name))
    }
    func servesJob(_ job: JobDefinition) -> Bool {
      job.bundle == hash
        && rights.serves(queue: job.queue, module: job.module, handler: job.handler)
    }
    // An execution may run in a queue other than its job's queue.
    func needsBundle(_ lease: RecordID) -> Bool {
      executions.slot(of: lease).map { jobs[version: executions[$0].version].definition.bundle }
        == hash
    }
    return rights.hasEverywhere(.worker) || modules.modules.contains(where: servesModule)
      || allSessions.contains {
        $0.principal == principal && $0.leases.contains(where: needsBundle)
      }
      || jobs.versions.contains { $0.job >= 0 && servesJob($0.definition) }
  }

  /// Returns the bytes of one chunk. The query body is the bundle's hash (32 bytes), followed by
  /// the chunk number (big-endian u32).
  func bundleChunk(_ body: Bytes) throws(Failure) -> QueryStep {
    var reader = ByteReader(body.dropFirst(32))
    // A 37th byte also allows reading the chunks of an incomplete bundle.
    guard body.count == 36 || body.count == 37, let hash = ContentHash(bytes: body.prefix(32)),
      let number = reader.bigEndian(UInt32.self)
    else {
      throw Failure(
        .invalidArgument, .messageMalformed, "expected a bundle hash and a chunk number")
    }
    guard let index = modules.bundle(hash), modules.bundles[index].isComplete || body.count == 37
    else {
      throw Failure(
        .notFound, .bundleUnknown, "bundle \(hash) does not exist or has not been fully uploaded")
    }
    guard number < modules.bundles[index].chunks else {
      throw Failure(
        .outOfRange, .fieldInvalid,
        "the chunk number must be less than \(modules.bundles[index].chunks)")
    }
    let size = modules.bundles[index].size
    return .read(
      [.get(Keys.bundleChunk(hash, number))],
      QueryRun { found in
        guard let chunk = found.first?.first else {
          return .failure(
            Failure(.dataLoss, .bundleCorrupt, "a chunk of the bundle is missing from the store"))
        }
        return .answer(
          DownloadBundleResponse(
            size: size, offset: UInt64(number) * UInt64(BundleChunkCommand.chunkBytes),
            data: chunk.value, crc32c: CRC32C(chunk.value).value
          ).encoded())
      })
  }
}

extension Rendering {
  static func bundle(_ state: BundleState) -> Bundle {
    Bundle(
      hash: state.hash.description, size: state.isComplete ? state.size : 0,
      received: state.size, complete: state.isComplete, createTime: time(state.created))
  }

  static func uploaded(_ state: BundleState) -> Bytes {
    UploadBundleResponse(bundle: bundle(state)).encoded()
  }
}
