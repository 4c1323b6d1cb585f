import Raft
import Units

@testable import RaftScripts

/// A text script. A command begins with `> ` and is followed by its output. Comments and blank
/// lines are preserved.
struct Script {
  private let lines: [Substring]

  init(_ text: String) {
    lines = text.split(separator: "\n", omittingEmptySubsequences: false)
  }

  /// Runs the script and returns it with the output of this run.
  func run(_ mutations: RaftMutations = []) -> String {
    let cluster = ScriptCluster(mutations: mutations)
    var result: [String] = []
    var isOutput = false
    for line in lines {
      if line.hasPrefix("> ") {
        result.append(String(line))
        cluster.run(line.dropFirst(2).split(separator: " ").map(String.init))
        result += cluster.drainOutput().map { "  " + $0.text }
        isOutput = true
      } else if !isOutput || line.isEmpty || line.hasPrefix("#") {
        isOutput = false
        result.append(String(line))
      }
    }
    return result.joined(separator: "\n")
  }
}

extension ScriptEvent {
  /// The event as text scripts show it.
  var text: String {
    switch self {
    case .accepted(let id, let proposal, let position):
      "\(id): proposal \(proposal.rawValue) is entry \(position)"
    case .rejected(let id, let proposal, let reason):
      "\(id): proposal \(proposal.rawValue) refused: \(reason.text)"
    case .truncates(let id, let first): "\(id): truncates its log from \(first) on"
    case .commits(let id, let position): "\(id): commits \(position)"
    case .readReady(let id, let read, let index): "\(id): read \(read.rawValue) must see \(index)"
    case .readFailed(let id, let read): "\(id): read \(read.rawValue) fails"
    case .leads(let id, let term, let noop): "\(id): leads term \(term), from entry \(noop)"
    case .follows(let id, let term, let leader):
      "\(id): follows \(leader.map { "\($0)" } ?? "nobody") in term \(term)"
    case .configuration(let id, let placed): "\(id): \(placed.text)"
    case .lostEntries(let id, let peer, let acknowledged, let has):
      "\(id): \(peer) acknowledged up to \(acknowledged), and has no more than up to \(has)"
    case .needsSnapshot(let id, let peer, let minimum):
      "\(id): \(peer) needs a snapshot, at \(minimum) or above"
    case .installs(let id, let position, let keepsLog):
      "\(id): puts the snapshot of \(position) into force"
        + (keepsLog ? ", and keeps the log behind it" : "")
    case .delivered(let message), .underWay(_, let message): message.text
    case .state(let id, _, let cause, _): "\(id): changed by \(cause)"
    case .down(let id, _): "\(id): down"
    case .shown(let text), .refused(let text): text
    }
  }
}

extension Message {
  var text: String { "\(from) → \(to)  term \(term)  \(body.text)" }
}

extension Rejection {
  /// The reason as text scripts show it.
  var text: String {
    switch self {
    case .notLeader(let leader): "ask \(leader.map { "\($0)" } ?? "whoever leads")"
    case .transferring: "leadership is being handed over"
    case .full: "too much is uncommitted"
    case .changeInProgress: "a change is under way"
    case .notReady: "nothing of its term is committed"
    case .outdated(let index): "the configuration in force is that of \(index)"
    case .malformed: "no such configuration can be"
    case .notCaughtUp(let node): "\(node) has not caught up"
    }
  }
}
