internal import Units

extension Raft {
  /// Entry point for every message. It checks group, incarnation and term; each kind is handled in
  /// its own file.
  ///
  /// Faulty messages of a peer are dropped or answered and never trap. Two leaders in one term, or
  /// a contradicted committed entry, do trap: they mean that consensus itself is broken.
  mutating func receive(_ message: Message) {
    guard message.group == group, message.to == id, message.from != id else { return }
    let slot = tracker.slot(of: message.from)
    // Ignore a wiped or foreign node that uses a member's id.
    if let slot, tracker.peers[slot].member.incarnation != message.incarnation,
      !mutations.contains(.countsForeigners)
    {
      return
    }
    guard message.term >= hardState.term else { return answerOldTerm(message) }
    if message.term > hardState.term && !adoptTerm(of: message) { return }
    if let slot { tracker.peers[slot].contact = Contact(messageAt: now) }
    switch message.body {
    case .preVoteRequest(let request): receive(request, from: message.from)
    case .preVoteResponse(let response): receive(response, at: slot)
    case .voteRequest(let request): receive(request, from: message.from)
    case .voteResponse(let response): receive(response, at: slot)
    case .appendRequest(let request): receive(request, from: message.from)
    case .appendResponse(let response): receive(response, at: slot)
    case .heartbeat(let heartbeat): receive(heartbeat, from: message.from)
    case .heartbeatResponse(let response): receive(response, at: slot)
    case .readIndexRequest(let request): receive(request, from: message.from)
    case .readIndexResponse(let response): receive(response)
    case .timeoutNow: receiveTimeoutNow(from: message.from)
    case .installSnapshotResponse(let response): receive(response, at: slot)
    }
  }

  /// Section 3.3: a newer term is adopted from both requests and responses, because a node may be
  /// held back by nothing but its term. Returns false if leader stickiness forbids it.
  private mutating func adoptTerm(of message: Message) -> Bool {
    switch message.body {
    case .voteRequest(let request) where hasLiveLeader && !request.isTransfer:
      return false
    case .preVoteRequest(let request) where hasLiveLeader:
      refuse(request, from: message.from)
      return false
    case .appendRequest, .heartbeat, .timeoutNow:
      becomeFollower(term: message.term, leader: message.from)
    default:
      becomeFollower(term: message.term, leader: nil)
    }
    return true
  }

  /// Section 3.3: the sender of a message with an old term learns the new term, and nothing else.
  /// By the time the response arrives, the sender may be leader or candidate of a newer term, whose
  /// rounds and epochs start again, and could mistake it for a response to a current request. The
  /// response is therefore the rejection of a PreVote that nobody is waiting for, which has no
  /// other effect.
  private mutating func answerOldTerm(_ message: Message) {
    switch message.body {
    case .preVoteRequest(let request): refuse(request, from: message.from)
    case .heartbeat(let heartbeat) where mutations.contains(.answersOldTerms):
      answer(heartbeat, to: message.from)
    case .voteRequest, .appendRequest, .heartbeat:
      let response = PreVoteResponse(candidateTerm: message.term, granted: false)
      send(.preVoteResponse(response), to: message.from)
    case .readIndexRequest(let request):
      send(
        .readIndexResponse(ReadIndexResponse(number: request.number, index: nil)),
        to: message.from)
    case .preVoteResponse, .voteResponse, .appendResponse, .heartbeatResponse,
      .readIndexResponse, .timeoutNow, .installSnapshotResponse:
      break
    }
  }
}
