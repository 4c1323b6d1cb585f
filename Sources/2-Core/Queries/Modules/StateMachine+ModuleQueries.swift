import Definitions
public import Messages
public import StateMachine
public import Units

extension StateMachine {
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

  /// Builds the request that applies an earlier version of a module again.
  func rollback(_ request: RollbackModuleRequest) -> QueryStep {
    do throws(Refusal) {
      let index = try moduleIndex(request.module)
      try expect(request.expectedVersion, ofModule: index)
      let module = modules.modules[index]
      let wanted = request.moduleVersion
      guard let past = module.history.first(where: { wanted.isEmpty || $0.release == wanted })
      else {
        throw .noModuleVersion(module.name, release: wanted)
      }
      let number = module.number
      let migration = past.applied <= module.migrated ? manifestMigration(for: module) : nil
      return .read(
        [.get(Keys.key(.moduleVersion, module.id.rawValue, past.number))],
        QueryRun { found in
          guard let manifest = found.first?.first?.value else {
            return .failure(
              Failure(
                .dataLoss, .internalError,
                "the manifest of this module version is missing from the store"))
          }
          return .answer(
            ApplyModuleRequest(
              manifest: migration?.converted(manifest) ?? manifest,
              bundle: past.bundle == .zero ? "" : past.bundle.description,
              expectedVersion: number, validateOnly: request.validateOnly
            ).encoded())
        })
    } catch {
      return .refused(error)
    }
  }

  /// Returns the route of a call and the name of its module, or nil if the route does not require
  /// signatures.
  public func signedRoute(of request: CallHookRequest) -> (module: String, route: Module.Route)? {
    guard let module = modules.index(nameOrID: request.module).map({ modules.modules[$0] }),
      let route = module.routes.first(where: { $0.name == request.route }), !route.secret.isEmpty
    else { return nil }
    return (module.name, route.message)
  }

  /// Returns the name of the event that a call would publish, so that its schema can be checked.
  /// Returns nil if apply would reject the call.
  public func eventName(of request: CallHookRequest) -> String? {
    try? openRoute(request).route.event
  }

  /// Returns the headers that the event of a call would keep, and those that identify the call.
  public func keptHeaders(of request: CallHookRequest, among headers: HookHeaders) -> [Label] {
    // An earlier entry that is not applied yet may create or enable the route.
    let route = modules.index(nameOrID: request.module).flatMap {
      modules.modules[$0].routes.first { $0.name == request.route }
    }
    let whole = Set(route?.dedupHeaders ?? [])
    return ModuleRoute.keptHeaders(route?.headers ?? []) { whole.contains($0) ? nil : headers[$0] }
      + whole.sorted().compactMap { name in
        headers[name].map { Label(name, $0.prefix(bytes: HookHeaders.maxBytes)) }
      }
  }

  /// Returns the sources of a module's events: its jobs and its routes.
  func sources(ofModule name: String) -> [String] {
    guard let module = modules.index(ofName: name).map({ modules.modules[$0] }) else { return [] }
    return jobs.order.filter { jobs[job: $0].module == module.id }.map { jobs[job: $0].name }
      + module.routes.map { "\(name)/\($0.name)" }
  }
}

extension Rendering {
  static func bundle(_ state: BundleState) -> Bundle {
    Bundle(
      hash: state.hash.description, size: state.isComplete ? state.size : 0,
      received: state.size, complete: state.isComplete, createTime: time(state.created))
  }
}
