import Client
import GRPC
public import Messages

/// Why a call, a connection or a worker has failed.
public struct CarillonError: Error, Hashable, CustomStringConvertible {
  /// With the fields that were wrong, and the cluster's hint.
  public let failure: Failure

  public var code: StatusCode { failure.code }
  /// A constant that programs can rely on, unlike the text.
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
