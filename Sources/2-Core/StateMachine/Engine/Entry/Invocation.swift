package import Definitions
package import Messages
import Units

/// A command as its handler receives it.
package struct Invocation {
  package var kind: CommandKind
  package var item: CommandBatchReader.Item

  var principal: String { String(decoding: item.principal, as: UTF8.self) }
  var trace: String { String(decoding: item.trace, as: UTF8.self) }
  var origin: String { String(decoding: item.origin, as: UTF8.self) }
  var body: Bytes { Bytes(item.body) }

  package init(kind: CommandKind, item: CommandBatchReader.Item) {
    self.kind = kind
    self.item = item
  }
}

extension Invocation {
  /// Decodes the body as the client's request. The leader validated the request before logging it.
  @inline(__always)
  package func request<Request: WireMessage>() throws(Refusal) -> Request {
    do throws(Failure) {
      return try Request(decoding: item.body)
    } catch {
      throw .unreadable(error.violations.first?.field ?? "")
    }
  }

  /// Decodes one of several requests in the body.
  func request<Request: WireMessage>(
    _ bytes: ArraySlice<UInt8>, _ path: String
  ) throws(Refusal) -> Request {
    do throws(Failure) {
      return try Request(decoding: bytes)
    } catch {
      throw .unreadable(path + (error.violations.first?.field ?? ""))
    }
  }

  /// Decodes the body as a command that the leader wrote itself.
  func decode<Command>(_ read: (ArraySlice<UInt8>) -> Command?) throws(Refusal) -> Command {
    guard let command = read(item.body) else { throw .unreadable("") }
    return command
  }
}
