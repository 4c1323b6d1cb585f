import Messages
import Testing
import Units

@testable import Queries
@testable import StateMachine

extension SingleNode {
  /// Uploads `files` as a bundle, and applies a module with these handlers, by job.
  @discardableResult
  mutating func deploy(
    _ name: String = "m", files: String, jobs: KeyValuePairs<String, String> = [:],
    scripts: [String]? = nil, isDryRun: Bool = false
  ) -> CommandOutcome {
    let hash = SingleNode.bundle(files)
    propose(
      .putBundleChunk,
      BundleChunkCommand(bundle: hash, chunk: 0, isLast: true, bytes: Bytes(files.utf8)).encoded())
    let handlers = jobs.map { #"{"name":"\#($0)","handler":"\#($1)"}"# }.joined(separator: ",")
    let manifest = #"{"name":"\#(name)","capabilities":{"jobs":{"handlers":[\#(handlers)]}}}"#
    return send(
      .applyModule,
      ApplyModuleRequest(
        manifest: Bytes(manifest.utf8), bundle: hash.description, validateOnly: isDryRun,
        enable: true,
        functions: scripts.map { BundleFunctions(scripts: $0) }))
  }

  static func bundle(_ files: String) -> ContentHash { ContentHash(of: Bytes(files.utf8)) }

  func shownJob(_ name: String) -> Job? {
    query(.getJob, GetJobRequest(job: name)).message(Job.self)
  }

  func expectSameAfterRestart(sourceLocation: SourceLocation = #_sourceLocation) throws {
    #expect(try reloaded().memoryLines == machine.memoryLines, sourceLocation: sourceLocation)
  }
}
