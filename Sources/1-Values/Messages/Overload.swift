package import Units

extension Failure {
  /// The response to new work during an overload. It never varies, so that it is encoded only once. It
  /// applies only to this attempt, because another attempt of the same call may still be in progress.
  package static let overloaded = Failure(
    .resourceExhausted, .overloaded,
    "the cluster is overloaded and is limiting new work: repeat the request in \(overloadDelay)",
    retryAfter: overloadDelay)

  package static let overloadDelay = TimeSpan.milliseconds(500)
}

extension Method {
  /// Whether the method submits executions or events, so that an overloaded node may reject its calls.
  package var isNewWork: Bool { Self.newWorkPaths.contains(path) }

  private static let newWorkPaths = [
    Methods.ExecutionService.enqueue.path, Methods.ExecutionService.enqueueBatch.path,
    Methods.JobService.executeJob.path, Methods.EventService.publishEvents.path,
    Methods.ModuleService.callHook.path,
  ]
}

extension ExecuteJobRequest {
  /// Whether the call may stay open until its execution ends. Returns true for a large request, to
  /// avoid decoding it on an event loop.
  package static func mayWait(_ request: Bytes) -> Bool {
    request.count > 64 << 10 || (try? ExecuteJobRequest(decoding: request))?.wait == true
  }
}
