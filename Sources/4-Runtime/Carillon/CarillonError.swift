import Client
import GRPC
public import Messages

/// The error that a failed call, connection or worker throws.
public struct CarillonError: Error, Hashable, CustomStringConvertible {
  /// The details of the error, including any invalid fields and the cluster's hint.
  public let failure: Failure

  /// The gRPC status code.
  public var code: StatusCode { failure.code }
  /// A stable code that programs can rely on, unlike the message.
  public var reason: Reason { failure.reason }
  public var description: String { failure.message + (failure.hint.map { "; \($0)" } ?? "") }

  init(_ failure: Failure) { self.failure = failure }

  init(invalid message: String) { failure = Failure(.invalidArgument, .fieldInvalid, message) }

  init(_ error: CallError) {
    let status = error.status
    failure = Failure(
      code: StatusCode(rawValue: status.code.rawValue) ?? .unknown,
      message: error.isFromServer ? status.message : error.description,
      details: status.details.isEmpty ? nil : status.details)
  }
}
