internal import Node
internal import Queries
internal import StateMachine
internal import Units

extension Node {
  /// Masks the job definitions in new audit events, batch by batch. After a failure, the next call on any
  /// leader continues the work.
  func maskStoredAudit() {
    query(Query(.unmaskedAudit, []), .stale, for: nil) { [weak self] found in
      guard let bytes = try? found.result.get(), let plan = MaskAuditCommand(bytes[...]),
        let rules = self?.readMachine({ $0.auditMasking().rules })
      else { return }
      _ = self?.runOffLoop(bytes: bytes.count) { () -> Bytes in
        var command = plan
        command.mask { stored in
          var event = stored
          var masking = AuditMasking(takingRowsFrom: &event)
          masking.rules += rules
          return AuditMasker(masking).shown(event)
        }
        return command.encoded()
      } then: { body in
        self?.submit(Command(CommandHeader(.maskAudit), body: body), for: nil) {
          if case .success = $0.result { self?.maskStoredAudit() }
        }
      }
    }
  }
}
