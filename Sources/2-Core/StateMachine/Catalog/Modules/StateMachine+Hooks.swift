package import Definitions
package import Messages
import Units

extension StateMachine {
  /// Publishes the event of a route, unless the route recognizes the call as a duplicate.
  mutating func callHook(
    _ request: CallHookRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let (module, route) = try openRoute(request)
    try checkSigner(command.principal, of: request, route, module: module.name)
    try check([JobEffect(.emitting, route.event)], in: module.name)
    try Bounds.check(text: request.key, "key", ReportRules.maxEventKeyBytes)
    var new = NewEvent(name: route.event, payload: request.payload)
    new.key = request.key.isEmpty ? route.key(in: request.payload) : request.key
    func header(_ name: String) -> String? {
      request.headers.first { $0.key.utf8.elementsEqual(name.utf8) }?.value
    }
    // A deploy may have changed the route since `Services` selected the headers.
    new.headers = ModuleRoute.keptHeaders(route.headers, value: header)
    new.hasHTTPHeaders = !new.headers.isEmpty
    let fingerprint = route.fingerprint(of: new, module: module.id, version: version) {
      version.follows(settled: .hookSenders) ? header($0) : nil
    }
    if let fingerprint {
      var first = hookCalls.find(fingerprint, at: time)
      if first == nil, route.dedupHeaders == [HookHeaders.standardID] {
        // The calls before an upgrade to machine version 11 were recorded without their message IDs.
        let earlier = route.fingerprint(of: new, module: module.id, version: version) { _ in nil }
        first = earlier.flatMap { hookCalls.find($0, at: time) }
      }
      if let first {
        let item = PublishEventsResponse.Item(
          id: first.event.text, offset: first.offset, duplicate: true)
        return answer(output) { PublishEventsResponse(items: [item]).encoded() }
      }
      guard hookCalls.count < HookCalls.maxCount else {
        throw .hookCallsFull(count: hookCalls.count)
      }
    }
    let origin = EventOrigin(source: "\(module.name)/\(route.name)", principal: command.principal)
    if let refusal = refuse(events: [new], from: origin, path: { _ in "event" }) { throw refusal }
    if request.validateOnly { return .success([]) }
    let offset = events.next
    let id = publish(new, origin, &output)
    if let fingerprint {
      hookCalls.add(
        HookCalls.Call(
          event: id, offset: offset, fingerprint: fingerprint, end: time + route.dedupWindow),
        &output)
    }
    return answer(output) {
      var response = Bytes()
      appendPublished(id, offset: offset, to: &response)
      return response
    }
  }

  /// `Services` has verified the signature, and has put the secret's name in the principal. This
  /// checks the name again, because a deploy may have changed the route since.
  private func checkSigner(
    _ principal: String, of request: CallHookRequest, _ route: ModuleRoute, module: String
  ) throws(Refusal) {
    guard !route.secret.isEmpty || principal.hasPrefix(BuiltInPrincipal.signerPrefix) else {
      return
    }
    guard principal == BuiltInPrincipal.signer(route.secret) else {
      throw .secret(SecretRefusal(.unsigned))
    }
    if let refusal = refusal(ofSecret: route.secret, module: module, isJob: false) { throw refusal }
    // The signature does not cover the key, so a different key would let a replayed call pass as a
    // new one.
    guard request.key.isEmpty else { throw .exclusive("key", other: "a signature") }
  }

  /// The caller needs the route's role over the module, or over the event's name.
  func scope(of request: CallHookRequest) -> CommandScope {
    let module = modules.index(nameOrID: request.module).map { modules.modules[$0] }
    let route = module?.routes.first { $0.name == request.route }
    let target = AccessTarget(module: module?.name ?? request.module, name: route?.event ?? "")
    return CommandScope([
      CommandScope.Item(
        kind: .route, name: "\(request.module)/\(request.route)", target: target, isLookedUp: false,
        role: route?.role)
    ])
  }

  /// Returns the route of a call, and throws if the route cannot accept the call.
  package func openRoute(
    _ request: CallHookRequest
  ) throws(Refusal) -> (module: ModuleState, route: ModuleRoute) {
    let module = modules.modules[try moduleIndex(request.module)]
    guard let route = module.routes.first(where: { $0.name == request.route }) else {
      throw .notFound(.route, name: "\(module.name)/\(request.route)")
    }
    guard module.isEnabled else { throw .routeDisabled(module: module.name) }
    guard UInt64(request.payload.count) <= settings.eventLimit else {
      throw .tooLarge("payload", bytes: UInt64(request.payload.count), maximum: settings.eventLimit)
    }
    return (module, route)
  }
}

extension ModuleRoute {
  /// Returns a hash that is equal for a call and its duplicates, or nil if the route does not
  /// deduplicate. If the call has none of the values, its message ID or its whole body is hashed,
  /// because otherwise all such calls would be duplicates of the first.
  func fingerprint(
    of new: NewEvent, module: RecordID, version: UInt32, header: (String) -> String?
  ) -> Hash128? {
    guard dedupWindow > .zero else { return nil }
    func value(_ source: String) -> Bytes {
      guard let name = Self.header(in: source) else {
        return Self.value(at: source, in: new.payload)
      }
      return Bytes((header(name.lowercased()) ?? "").utf8)
    }
    let values = dedupPointers.map(value)
    var record = RecordWriter()
    record.texts([name, event, new.key])
    for value in values { record.hash(Hash128(of: value)) }
    // A header beside pointers may be only the kind of the call, so it cannot replace their values.
    let inBody = zip(dedupPointers, values).filter { Self.header(in: $0.0) == nil }.map { $0.1 }
    let blanks = (version.follows(settled: .blankHookIDs) ? ["", "null", "\"\""] : [""]).map {
      Bytes($0.utf8)
    }
    let isBlank = (inBody.isEmpty ? values : inBody).allSatisfy { blanks.contains($0) }
    // Calls of different kinds may share the values. An equal body stays a duplicate whatever its
    // kind, because no signature covers these headers.
    for header in new.headers where !isBlank && HookHeaders.alwaysKept.contains(header.key) {
      record.text(header.value)
    }
    // A missing value may be a misspelled pointer, and the others alone may not identify the call.
    if isBlank || version.follows(settled: .partialHookIDs) && values.contains(where: \.isEmpty) {
      let id = messageID.first.map(value) ?? []
      record.hash(id.isEmpty ? Hash128(of: new.payload) : Hash128(of: id, seed: 1))
    }
    return Hash128(of: record.bytes, seed: module.rawValue)
  }
}
