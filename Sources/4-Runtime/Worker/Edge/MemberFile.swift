public import Client
import Dispatch
import GRPC
public import Logging
import Sandbox
import Synchronization
import Units

/// The file `members` in a worker's directory, with which a restarted worker finds its cluster even if
/// all the nodes at its given addresses are gone.
struct MemberFile: Sendable {
  private static let maxBytes = 64 << 10

  let directory: String
  /// The addresses that the user specified.
  let given: [Address]

  var path: String { directory + "/members" }

  private var header: String {
    "endpoints " + Set(given.map(\.description)).sorted().joined(separator: ",")
  }

  /// Returns nil if the file is missing or damaged. Also returns nil if it was written for other given
  /// addresses, because the user may have pointed the worker at another cluster.
  func read() -> KnownMembers? {
    guard HostFiles.isFile(path), let bytes = HostFiles.contents(path, limit: MemberFile.maxBytes)
    else { return nil }
    let values = String(decoding: bytes, as: UTF8.self).split(separator: "\n").dropFirst()
      .map { String($0.drop { $0 != " " }.dropFirst()) }
    let members = KnownMembers(
      cluster: values.first ?? "", addresses: values.dropFirst().compactMap { Address($0) })
    return !members.cluster.isEmpty && encoded(members) == bytes ? members : nil
  }

  /// Replaces the file atomically and durably if it is outdated or damaged. This blocks.
  func write(_ members: KnownMembers) throws {
    guard read() != members else { return }
    try HostFiles.remove(path + ".new")
    try HostFiles.write(encoded(members), to: path + ".new", mode: 0o600)
    try HostFiles.sync(path + ".new")
    try HostFiles.rename(path + ".new", to: path)
    try HostFiles.sync(directory)
  }

  private func encoded(_ members: KnownMembers) -> Bytes {
    let lines = [header, "cluster \(members.cluster)"] + members.addresses.map { "member \($0)" }
    return Bytes(lines.map { $0 + "\n" }.joined().utf8)
  }
}

extension ClusterChannel {
  /// Like `followMembers`, but keeps the members in a file in `directory`. Blocks while it reads it.
  public func followMembers(savingIn directory: String, logger: Logger) {
    let file = MemberFile(directory: directory, given: addresses)
    let remembered = file.read()
    if remembered == nil, HostFiles.isFile(file.path) {
      logger.notice("ignoring \(file.path), which is damaged or was written for other endpoints")
    }
    // The file has its own thread, so that a slow sync delays no attempt.
    let queue = DispatchQueue(label: "carillon-members")
    let state = Mutex<(pending: KnownMembers?, hasFailed: Bool)>((nil, false))
    let warn = { (text: String) in logger.warning("\(text)") }
    followMembers(remembered: remembered, onWarning: warn) { members in
      let isQueued = state.withLock { exchange(&$0.pending, with: members) != nil }
      if isQueued { return }
      queue.async {
        guard let members = state.withLock({ $0.pending.take() }) else { return }
        do {
          try file.write(members)
          state.withLock { $0.hasFailed = false }
        } catch {
          if state.withLock({ exchange(&$0.hasFailed, with: true) }) { return }
          logger.warning(
            "cannot save the cluster's members: \(error); a restart may need a node of --endpoint")
        }
      }
    }
  }
}
