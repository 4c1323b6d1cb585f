import Definitions
import Messages
public import StateMachine
import Units

extension StateMachine {
  func listTokens(_ request: ListTokensRequest) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "tokens", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["principal"])
    func message(_ token: TokenRecord) -> Token {
      var message = token.message
      message.renewable = access.isRenewable(token, at: time)
      message.displayName = access.displayName(of: token.principal)
      return message
    }
    let selected = page.select(
      access.tokens, key: { $0.id.rawValue }, message, { token, _ in .text(token.principal) })
    return .answer(
      ListTokensResponse(tokens: selected.messages, nextPageToken: selected.token).encoded())
  }

  func listBindings(_ request: ListBindingsRequest) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "bindings", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["principal", "name"])
    let selected = page.select(
      access.bindings, key: { $0.id.rawValue }, { $0.message },
      { .text($1 == "name" ? $0.grant.binding : $0.principal) })
    return .answer(
      ListBindingsResponse(bindings: selected.messages, nextPageToken: selected.token).encoded())
  }

  func shows(schedule text: String, to visibility: Visibility) -> Bool {
    !visibility.isLimited
      || visibility.shows(job: (try? scheduleIndex(text)).map { schedules[$0].job } ?? .none)
  }

  func shows(module text: String, to visibility: Visibility) -> Bool {
    visibility.shows(module: modules.index(nameOrID: text).map { modules.modules[$0].name } ?? "")
  }

  /// Continues a query about an execution only if the principal may see the execution. The query's
  /// errors are withheld too, because they reveal the execution's state.
  func ifVisible(
    execution text: String, to visibility: Visibility, otherwise: QueryStep? = nil,
    _ query: () throws(Failure) -> QueryStep
  ) throws(Failure) -> QueryStep {
    guard visibility.isLimited else { return try query() }
    let id = try queriedID(text, "execution", "execution")
    let hidden = otherwise ?? .failure(.gone("execution", id))
    if let job = job(ofLive: id) { return visibility.shows(job: job) ? try query() : hidden }
    let step = try query()
    return .read(
      [.get(Keys.key(.finished, id))],
      QueryRun { found in
        let job = (try? ExecutionReads.finished(id, found))?.job ?? .none
        return visibility.shows(job: job) ? step : hidden
      })
  }

  /// A trace must start at an execution or an event that the principal may see.
  func trace(_ request: TraceEventRequest, _ visibility: Visibility) throws(Failure) -> QueryStep {
    let whole = try traceEvent(request)
    guard visibility.isLimited else { return whole }
    let trace = whole.map { (trace: TraceEventResponse) in visibility.view(of: trace) }
    let fromEvent = try getAnyEvent(GetEventRequest(event: request.id), visibility).then { end in
      if case .answer = end { trace } else { .failure(.notFound("record", request.id)) }
    }
    return try ifVisible(execution: request.id, to: visibility, otherwise: fromEvent) { trace }
  }

  func getIssuer(_ request: GetIssuerRequest) -> QueryStep {
    do {
      let index = try access.issuers.find(request.issuer, field: "issuer")
      return .answer(access.issuers[index].definition.encoded())
    } catch {
      return .refused(error)
    }
  }

  func listIssuers(_ request: ListIssuersRequest) throws(Failure) -> QueryStep {
    let page = try Page(
      of: "issuers", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", "labels."])
    let selected = page.select(
      access.issuers.all, key: { $0.id.rawValue }, { $0.definition },
      { $1 == "name" ? .text($0.name) : label($1, $0.definition.labels) })
    return .answer(
      ListIssuersResponse(issuers: selected.messages, nextPageToken: selected.token).encoded())
  }
}

extension Visibility {
  /// Like `view`, but for a stored event. Filters run on the result, so that neither their verdict
  /// nor their cost reveals hidden data.
  public func shown(_ event: EventRecord) -> EventRecord? {
    guard !isLimited || shows(Rendering.event(event)) else { return nil }
    return showsSessions ? event : Visibility.redacted(event) ?? event
  }
}
