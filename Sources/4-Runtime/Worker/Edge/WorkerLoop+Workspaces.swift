import Logging
import Messages
import NIOCore
import NIOPosix
import Sandbox
import Units

/// Removes the workspaces that no run needs any more. Nothing is removed without the cluster's answer.
extension WorkerLoop {
  func sweepWorkspaces() {
    guard BootClock.now >= nextWorkspaceSweep else { return }
    nextWorkspaceSweep = BootClock.now + .minutes(1)
    // The attempts' file threads are not used, because removing a large tree would delay attempts.
    NIOThreadPool.singleton.runIfActive(eventLoop: eventLoop) { [workspaces] in workspaces.list() }
      .assumeIsolated().whenSuccess { [weak self] found in
        guard let self, !found.isEmpty, !isClosed else { return }
        let request = CheckWorkspacesRequest(session: state.session, runs: Array(found.values))
        requests.checkWorkspaces(request) { [workspaces, logger] response in
          let (live, completed) = (Set(response.liveRuns), Set(response.completedRuns))
          NIOThreadPool.singleton.submit { _ in
            for (id, run) in found {
              do {
                try workspaces.sweep(
                  id, of: run, isLive: live.contains(run), isCompleted: completed.contains(run),
                  now: HostFiles.wallClock())
              } catch {
                logger.warning("\(error)")
              }
            }
          }
        }
      }
  }
}

extension HandlerPlan {
  /// Returns the run's workspace, or nil if the attempt uses its own directory. Blocks on disk I/O.
  func openWorkspace(for start: HandlerStart, warnings: inout [String]) throws(HandlerProgram
    .Refusal) -> String?
  {
    guard let shared = launch.sharedWorkspace, let workspaces else { return nil }
    var problem =
      "the workspace with the files of earlier steps no longer exists on worker '\(options.name)'"
    do {
      let path = try workspaces.open(
        shared.id, run: shared.run, creates: !shared.mustExist, for: start.user,
        isMounted: hidesFiles || start.sandbox != nil)
      if path != nil { return path }
      if !shared.isCleanup { problem += ": start a new run of the job" }
    } catch {
      problem = error.description
    }
    guard shared.isCleanup else { throw .init(description: problem) }
    warnings.append("this cleanup step runs in an empty directory: \(problem)")
    return nil
  }
}
