internal import Definitions
internal import Messages
internal import Queries
internal import StateMachine
internal import Units

/// Converts a batch request to the command that the state machine applies.
enum BatchConversion {
  static func convert(_ body: Bytes) throws(Failure) -> ServiceContext.ConvertedRequest {
    var warnings = BatchWarnings()
    var ignored = IgnoredFields.Enqueues()
    guard let items = EnqueueBatchRequest.items(in: body[...]) else { throw fault(of: body) }
    var writer = try convertingRefusals { () throws(Refusal) in
      try EnqueueItemsCommand.Writer(requests: items.count, size: body.count)
    }
    // Decode the items one by one, because thousands of decoded requests take many times their
    // encoded size.
    var decoder = BatchItemDecoder()
    var jobs: Set<String> = []
    var lastJob = ""
    for (index, bytes) in items.enumerated() {
      guard let request = try? decoder.decode(bytes) else { throw fault(of: body) }
      try check(request, index, &ignored)
      warnings.add(request, at: index)
      if !request.children.isEmpty {
        try Checks.children(of: request, at: "requests[\(index)].")
        jobs.formUnion(request.withDescendants.map(\.job))
      }
      if request.job != lastJob {
        lastJob = request.job
        jobs.insert(request.job)
      }
      try convertingRefusals { () throws(Refusal) in
        try writer.add(request, repeatsLabels: decoder.repeatsLabels)
      }
    }
    let payloads = Payloads(jobs: jobs.map { .nameOrID($0) }, size: body.count + 64 * items.count) {
      Payloads.items((try? EnqueueBatchRequest(decoding: body))?.requests ?? [], at: "requests")
    }
    return ServiceContext.ConvertedRequest(
      kind: .enqueueItems, body: writer.finished(), payloads: payloads,
      warnings: warnings.forAnswer,
      ignoredFields: ignored.check)
  }

  private static func check(
    _ request: EnqueueRequest, _ index: Int, _ ignored: inout IgnoredFields.Enqueues
  ) throws(Failure) {
    try Checks.json(request.payload, request.contentType, at: "requests[\(index)].payload")
    try ignored.add(request, at: "requests[\(index)].")
  }

  /// Returns a failure that names the invalid field by its path in the whole request.
  private static func fault(of body: Bytes) -> Failure {
    do throws(Failure) { _ = try EnqueueBatchRequest(decoding: body) } catch { return error }
    return Refusal.unreadable("requests").clientFailure
  }

  private static func convertingRefusals<Value>(
    _ body: () throws(Refusal) -> Value
  ) throws(Failure) -> Value {
    do throws(Refusal) { return try body() } catch { throw error.clientFailure }
  }
}
