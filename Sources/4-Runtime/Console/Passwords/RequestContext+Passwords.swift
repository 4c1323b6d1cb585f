import Masking
import Messages
import Units

/// The event types whose schemas mark passwords.
struct EventPasswords: Sendable {
  fileprivate var types: [(pattern: String, schema: PasswordSchema)] = []

  func payload(of event: Event) -> Payload {
    Payload(Passwords(schemas(of: event.name)).hiding(in: event.payload))
  }

  /// Returns the beginning of the payload. Large payloads are not parsed, because a list shows only
  /// one line of each.
  func excerpt(of event: Event) -> HTML {
    var event = event
    if event.payload.count > Payload.maxShown {
      event.payload = Bytes(String(decoding: event.payload.prefix(1_024), as: UTF8.self).utf8)
    }
    return payload(of: event).excerpt
  }

  fileprivate func schemas(of name: String) -> [PasswordSchema] {
    types.filter { EventPattern.matches($0.pattern, name) }.map(\.schema)
  }
}

extension RequestContext {
  func passwords(ofJob name: String) async throws -> Passwords {
    Passwords(try await schemas(ofJob: name))
  }

  /// Also applies the event's schemas, because a listener's payload contains the payload of its
  /// event.
  func passwords(of execution: Execution) async throws -> Passwords {
    guard !execution.payload.isEmpty else { return Passwords() }
    let own = try await schemas(ofJob: execution.job)
    guard let event = (try? JSON(parsing: execution.payload))?["event"]?.text else {
      return Passwords(own)
    }
    return Passwords(own, forEvent: try await eventPasswords().schemas(of: event))
  }

  /// Whether the execution is waiting for a decision that the user's role permits.
  func mayDecide(_ execution: Execution) -> Bool {
    execution.awaitsApproval
      && over(execution).may(execution.approval?.role == .admin ? .admin : .approver)
  }

  /// An approver gets the payload unmasked, because a requester could hide anything behind a mask.
  func payloadForReview(of execution: Execution) async throws -> Bytes {
    if mayDecide(execution) { return execution.payload }
    return try await passwords(of: execution).hiding(in: execution.payload)
  }

  func eventPasswords() async throws -> EventPasswords {
    var (found, token) = (EventPasswords(), "")
    repeat {
      let page: ListEventTypesResponse? = try await readIfServed(
        Methods.EventService.listEventTypes, ListEventTypesRequest(pageSize: 500, pageToken: token))
      for type in page?.eventTypes ?? [] {
        if let schema = PasswordSchema(type.schema) { found.types.append((type.name, schema)) }
      }
      token = page?.nextPageToken ?? ""
    } while !token.isEmpty
    return found
  }

  private func schemas(ofJob name: String) async throws -> [PasswordSchema] {
    PasswordSchema(try await payloadSchema(ofJob: name)).map { [$0] } ?? []
  }
}
