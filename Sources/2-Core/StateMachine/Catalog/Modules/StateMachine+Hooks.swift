public import Messages
public import Units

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

  /// Returns the sources of a module's events: its jobs and its routes.
  func sources(ofModule name: String) -> [String] {
    guard let module = modules.index(ofName: name).map({ modules.modules[$0] }) else { return [] }
    return jobs.order.filter { jobs[job: $0].module == module.id }.map { jobs[job: $0].name }
      + module.routes.map { "\(name)/\($0.name)" }
  }

  /// Returns the route of a call, and throws if the route cannot accept the call.
  private func openRoute(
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
