import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct SecretTests {
  private var node = SingleNode()

  private static func sealed(_ byte: UInt8, key: UInt64 = 1) -> SealedValue {
    SealedValue(key: KeyID(key), box: Bytes(repeating: byte, count: 40))
  }

  @discardableResult
  private mutating func create(_ name: String, key: UInt64 = 1) -> CommandOutcome {
    let secret = Secret(name: name, value: Self.sealed(1, key: key).encoded())
    return node.send(.createSecret, CreateSecretRequest(secret: secret))
  }

  @discardableResult
  private mutating func update(_ secret: Secret) -> CommandOutcome {
    node.send(.updateSecret, UpdateSecretRequest(secret: secret))
  }

  private mutating func start(naming names: [String]) throws -> ResolveSecretsRequest {
    _ = node.job("j") { $0.secrets = names.map { SecretReference(name: $0) } }
    _ = node.enqueue("j")
    let session = node.session()
    let grants = node.dispatch([session])
    #expect(grants.isEmpty)
    let hello = Hello(
      name: "able", capacity: 1, anyHandler: true,
      capabilities: Capabilities(features: ["secrets", "masking", "launch"]))
    let opened = node.send(.openSession, OpenSessionRequest(hello: hello)).message(
      OpenSessionResponse.self)
    let granted = node.dispatch([RecordID(text: opened?.welcome?.session ?? "") ?? .none])
    let grant = try #require(granted.first)
    return ResolveSecretsRequest(
      session: grant.session.text, execution: grant.execution.text, token: grant.token.rawValue)
  }

  private var uses: [String] {
    node.records(.audit).compactMap { AuditRecord($0.value) }.filter {
      $0.method == "ResolveSecrets"
    }.map(\.subject)
  }

  @Test(arguments: ["", "/a", "a/", "a//b", "../a", "a/../b", "a/.", "A", "a b", "a:b"])
  mutating func nameCannotLeaveItsDirectory(_ name: String) {
    #expect(create(name).reason == .nameInvalid)
  }

  @Test(arguments: [false, true])
  mutating func runPinsItsSecretUntilItEndsOrLosesAccess(isWithdrawn: Bool) throws {
    create("key")
    node.stepJob("f", ["a", "end always"]) { $0.steps[1].secrets = [SecretReference(name: "key")] }
    let id = node.enqueue("f")
    node.edit("f", "steps") { $0.steps = [FlowStep(name: "a", command: "a")] }
    try node.settleFlows()
    #expect(node.send(.deleteSecret, DeleteSecretRequest(secret: "key")).reason == .executionLive)
    if isWithdrawn { update(Secret(name: "key", noJobs: true)) } else { node.cancel(id) }
    try node.settleFlows()
    #expect(node.send(.deleteSecret, DeleteSecretRequest(secret: "key")).failure == nil)
  }

  @Test mutating func onlyTheLiveLeaseGetsValuesAndEachUseIsAudited() throws {
    for name in ["db/a", "b", "other"] { create(name) }
    let request = try start(naming: ["db/a", "b"])
    var (token, session, name, one) = (request, request, request, request)
    token.token += 1
    session.session = node.session("second").text
    (name.names, one.names) = (["other"], ["b", "b"])
    // The execution keeps the version of the job that it began with.
    let job = Job(name: "j", secrets: [SecretReference(name: "other")])
    #expect(node.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["secrets"])).isSuccess)
    let reasons = [token, session, name, request, one].map { node.send(.resolveSecrets, $0).reason }
    #expect(reasons == [.leaseLost, .leaseLost, .permissionDenied, nil, nil])
    #expect(uses == ["db/a", "b", "b"])
    try node.expectSameAfterRestart()

    node.send(
      .enableAccess, EnableAccessRequest(principal: "ann", secretHash: SingleNode.hash("ann")))
    _ = node.grant("bob", .worker)
    #expect(node.send(.resolveSecrets, request, principal: "bob").reason == .permissionDenied)
    let report = Complete(execution: request.execution, token: request.token)
    node.send(.complete, CompleteExecutionRequest(session: request.session, complete: report))
    #expect(node.send(.resolveSecrets, request).reason == .leaseLost)
  }

  @Test(arguments: [Secret(name: "b", modules: ["m"]), Secret(name: "b", noJobs: true)])
  mutating func foreignSecretIsRefusedAlsoAfterANewValue(_ narrowed: Secret) throws {
    create("a")
    let request = try start(naming: ["a", "b"])
    #expect(node.send(.resolveSecrets, request).reason == .notFound)
    create("b")
    update(narrowed)
    update(Secret(name: "b", value: Self.sealed(2).encoded()))
    #expect(node.send(.resolveSecrets, request).reason == .permissionDenied)
    #expect(uses.isEmpty)
  }

  @Test mutating func rotationNeverBringsAnOldValueBack() throws {
    for name in ["kept", "updated", "recreated"] { create(name) }
    var items = node.machine.secretsToReseal(with: KeyID(.max), except: [])
    for index in items.indices { items[index].value = Self.sealed(9, key: .max) }
    update(Secret(name: "updated", value: Self.sealed(2).encoded()))
    node.send(.deleteSecret, DeleteSecretRequest(secret: "recreated"))
    create("recreated")
    node.propose(.resealSecrets, ResealCommand(from: KeyID(1), to: KeyID(.max), items).encoded())
    try node.continueReloaded()
    let left = node.machine.secretsToReseal(with: KeyID(.max), except: [])
    #expect(left.map(\.value) == [Self.sealed(2), Self.sealed(1)])
    #expect(node.machine.secretKeys.map(\.count) == [2, 1])

    let rival = ResealCommand(from: KeyID(1), to: KeyID(3), [])
    #expect(node.propose(.resealSecrets, rival.encoded()).reason == .notReady)
    #expect(create("late").failure?.retryAfter != nil)
    #expect(create("late", key: .max).isSuccess)
  }

  @Test mutating func signatureCountsOnlyForTheSecretThatTheRouteHas() throws {
    node = SingleNode.withTwoTeams()
    create("s")
    let routes = #"{"name":"signed","event":"vm.a","secret":"s"},{"name":"plain","event":"vm.a"}"#
    #expect(node.listen(routes: routes).isSuccess)
    try node.continueReloaded()
    let calls = [
      ("signed", "signer:s"), ("signed", "signer:t"), ("signed", "ann"), ("plain", "signer:s"),
    ]
    let passed = calls.map {
      node.send(.callHook, CallHookRequest(module: "m", route: $0), principal: $1).isSuccess
    }
    #expect(passed == [true, false, false, false])
  }
}
