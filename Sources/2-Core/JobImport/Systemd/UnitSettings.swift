/// Classifies the settings of systemd.unit(5), systemd.timer(5), systemd.service(5),
/// systemd.exec(5), systemd.kill(5) and systemd.resource-control(5). A setting that is not listed
/// is rejected.
enum UnitSettings {
  private enum Treatment {
    /// The import reproduces the setting. If it goes unread, it has no effect on a run and gets a
    /// warning.
    case reproduced
    /// The setting has no effect on a run.
    case silent
    /// The setting only orders, tunes or logs a run, so the job runs without it after a warning.
    case ignored
    /// The setting protects the host or limits the run, which a job cannot do, so the unit is rejected
    /// unless the setting has one of the values that turn it off.
    case unenforced(off: [String])
    /// The setting changes what runs, so the unit is rejected unless the setting is turned off.
    case refused(String)
  }

  private static let ofUnits = table([
    (.silent, "Documentation SourcePath"),
    (.reproduced, "Description Requires Requisite BindsTo Wants Conflicts RequiresMountsFor"),
    (.reproduced, UnitCondition.keys.joined(separator: " ")),
    (.reproduced, "StartLimitIntervalSec"),
    (
      .ignored,
      """
      After Before PartOf DefaultDependencies WantsMountsFor PropagatesReloadTo ReloadPropagatedFrom
      StopPropagatedFrom StopWhenUnneeded RefuseManualStart RefuseManualStop AllowIsolate IgnoreOnIsolate
      OnSuccessJobMode OnFailureJobMode JobTimeoutSec JobRunningTimeoutSec JobTimeoutRebootArgument
      FailureActionExitStatus SuccessActionExitStatus CollectMode SurviveFinalKillSignal
      """
    ),
    (
      .refused("a job cannot start a unit when it fails; use --notify or ExecStopPost= instead"),
      "OnFailure"
    ),
    (
      .refused("a job cannot start a unit when it succeeds; use ExecStartPost= instead"),
      "OnSuccess"
    ),
    (.refused("a job cannot control other units"), "Upholds PropagatesStopTo JoinsNamespaceOf"),
    (.refused("a job cannot restart or stop its host"), "SuccessAction JobTimeoutAction"),
  ])

  /// These settings may appear in either `[Unit]` or `[Service]`.
  private static let ofBoth = table([
    (.reproduced, "StartLimitInterval StartLimitBurst"), (.ignored, "RebootArgument"),
    (.refused("a job cannot restart or stop its host"), "FailureAction StartLimitAction"),
  ])

  private static let ofTimers = table([
    (.silent, "AccuracySec RemainAfterElapse"),
    (
      .reproduced,
      """
      OnCalendar OnActiveSec OnBootSec OnStartupSec OnUnitActiveSec OnUnitInactiveSec Persistent
      RandomizedDelaySec FixedRandomDelay Unit
      """
    ),
    (.ignored, "WakeSystem DeferReactivation RandomizedOffsetSec"),
    (.refused("jobs do not support this trigger"), "OnClockChange OnTimezoneChange"),
  ])

  private static let ofServices = table([
    (
      .reproduced,
      """
      Type ExitType ExecCondition ExecStartPre ExecStart ExecStartPost ExecStop ExecStopPost
      SuccessExitStatus Restart RestartSec RestartPreventExitStatus TimeoutSec TimeoutStartSec
      TimeoutStopSec RuntimeMaxSec KillMode KillSignal PIDFile User Group SupplementaryGroups
      PermissionsStartOnly WorkingDirectory Environment EnvironmentFile UMask Nice IOSchedulingClass
      IOSchedulingPriority StandardInput StandardOutput StandardError RuntimeDirectory StateDirectory
      CacheDirectory LogsDirectory ConfigurationDirectory RuntimeDirectoryMode StateDirectoryMode
      CacheDirectoryMode LogsDirectoryMode ConfigurationDirectoryMode RuntimeDirectoryPreserve
      MemoryMax MemoryLimit TasksMax CPUQuota LimitCPU LimitFSIZE LimitNOFILE
      """
    ),
    // The settings of systemd's sandbox.
    (
      .unenforced(off: "0 no n false f off default all auto ~".words),
      """
      DynamicUser SecureBits CapabilityBoundingSet NoNewPrivileges ProtectProc
      ProcSubset SystemCallFilter SystemCallArchitectures
      MemoryDenyWriteExecute RestrictNamespaces RestrictRealtime RestrictSUIDSGID RestrictFileSystems
      RestrictAddressFamilies RestrictNetworkInterfaces LockPersonality ReadOnlyPaths
      InaccessiblePaths ReadOnlyDirectories InaccessibleDirectories
      NoExecPaths PrivateTmp PrivateDevices PrivateNetwork PrivateUsers PrivateMounts PrivateIPC
      PrivatePIDs ProtectKernelTunables ProtectKernelModules ProtectKernelLogs ProtectClock
      ProtectControlGroups ProtectSystem ProtectHome ProtectHostname
      SELinuxContext AppArmorProfile SmackProcessLabel DeviceAllow DevicePolicy
      IPAddressDeny IPIngressFilterPath IPEgressFilterPath BPFProgram SocketBindDeny
      """
    ),
    (
      .unenforced(off: ["infinity", "infinity:infinity"]),
      """
      LimitDATA LimitSTACK LimitCORE LimitAS LimitNPROC LimitRTTIME MemoryHigh MemorySwapMax CPUAffinity
      AllowedCPUs AllowedMemoryNodes IOReadBandwidthMax IOWriteBandwidthMax IOReadIOPSMax IOWriteIOPSMax
      BlockIOReadBandwidth BlockIOWriteBandwidth
      """
    ),
    // The exceptions from the sandbox, and its details.
    (
      .ignored,
      """
      RemoveIPC KeyringMode SystemCallErrorNumber SystemCallLog ReadWritePaths ReadWriteDirectories
      ExecPaths MountFlags MountAPIVFS IPAddressAllow SocketBindAllow
      """
    ),
    // Priorities and accounting.
    (
      .ignored,
      """
      OOMPolicy OOMScoreAdjust CoredumpFilter CoredumpReceive CPUSchedulingPolicy CPUSchedulingPriority
      CPUSchedulingResetOnFork NUMAPolicy NUMAMask TimerSlackNSec LimitRSS LimitMEMLOCK LimitLOCKS
      LimitSIGPENDING LimitMSGQUEUE LimitNICE LimitRTPRIO Slice StartupAllowedCPUs
      StartupAllowedMemoryNodes CPUAccounting CPUWeight StartupCPUWeight CPUShares StartupCPUShares
      CPUQuotaPeriodSec MemoryAccounting MemoryMin DefaultMemoryMin DefaultMemoryLow MemoryLow
      MemoryZSwapMax MemoryZSwapWriteback MemoryKSM MemoryPressureWatch
      MemoryPressureThresholdSec IOAccounting IOWeight StartupIOWeight IODeviceWeight
      IODeviceLatencyTargetSec
      BlockIOAccounting BlockIOWeight StartupBlockIOWeight BlockIODeviceWeight
      TasksAccounting DisableControllers IPAccounting ManagedOOMSwap
      ManagedOOMMemoryPressure ManagedOOMMemoryPressureLimit ManagedOOMPreference
      """
    ),
    // Logging, and settings that matter only to a daemon or together with a rejected setting.
    (
      .ignored,
      """
      SyslogIdentifier SyslogFacility SyslogLevel SyslogLevelPrefix LogLevelMax LogRateLimitIntervalSec
      LogRateLimitBurst LogExtraFields LogFilterPatterns LogNamespace UtmpIdentifier UtmpMode TTYPath
      TTYReset TTYVHangup TTYVTDisallocate TTYRows TTYColumns ExecReload ReloadSignal GuessMainPID
      NonBlocking NotifyAccess FileDescriptorStoreMax FileDescriptorStorePreserve TimeoutAbortSec
      TimeoutCleanSec TimeoutStartFailureMode TimeoutStopFailureMode RuntimeRandomizedExtraSec
      RestartKillSignal FinalKillSignal WatchdogSignal SendSIGKILL SendSIGHUP IgnoreSIGPIPE RestartMode
      RootDirectoryStartOnly RootImageOptions RootHash RootHashSignature RootVerity SetLoginEnvironment
      """
    ),
    (
      .refused(
        """
        jobs do not support this setting, and without it the commands would operate on the \
        host's files
        """),
      """
      RootDirectory RootImage ExtensionDirectories ExtensionImages MountImages BindPaths
      BindReadOnlyPaths TemporaryFileSystem
      """
    ),
    (.refused("a job cannot join a namespace"), "NetworkNamespacePath IPCNamespacePath"),
    (
      .refused("only systemd provides credentials; give the job a secret instead"),
      "LoadCredential LoadCredentialEncrypted SetCredential SetCredentialEncrypted ImportCredential"
    ),
    (
      .refused("a job gets only the variables from Environment= and EnvironmentFile="),
      "PassEnvironment UnsetEnvironment PAMName"
    ),
    (
      .refused("jobs do not support this setting; use the absolute path of each program instead"),
      "ExecSearchPath"
    ),
    (
      .refused("a job cannot provide this to its commands"),
      """
      AmbientCapabilities Personality Delegate Sockets OpenFile StandardInputText StandardInputData
      USBFunctionDescriptors USBFunctionStrings
      """
    ),
    (.refused("only systemd can supervise the service in this way"), "WatchdogSec BusName"),
    (.refused("systemd would start the service only once; remove this setting"), "RemainAfterExit"),
    (
      .refused("only Restart=on-failure with a fixed RestartSec= is supported"),
      "RestartForceExitStatus RestartSteps RestartMaxDelaySec"
    ),
  ])

  private static func table(_ rows: [(Treatment, String)]) -> [String: Treatment] {
    Dictionary(
      uniqueKeysWithValues: rows.flatMap { treatment, keys in
        keys.parts("\n").flatMap(\.words).map { ($0, treatment) }
      })
  }

  private static func treatment(of key: String) -> Treatment? {
    ofUnits[key] ?? ofBoth[key] ?? ofTimers[key] ?? ofServices[key]
  }

  /// Whether systemd reads `key` in that section. An unknown key may belong to a newer systemd.
  static func belongs(_ key: String, in section: String, ofKind kind: String) -> Bool {
    let isUnknown = treatment(of: key) == nil
    if section == "[Unit]" { return isUnknown || ofUnits[key] != nil || ofBoth[key] != nil }
    guard section.lowercased() == "[\(kind)]" else { return false }
    return isUnknown || (kind == "timer" ? ofTimers[key] : ofServices[key] ?? ofBoth[key]) != nil
  }

  /// Returns a warning that lists the unread settings, or nil if there are none.
  ///
  /// - Throws: if any of them changes what runs, or restricts it.
  static func warning(of unit: UnitFile) throws(Unimportable) -> String? {
    var (ignored, unenforced, refusals) = ([String](), [String](), [String]())
    for (key, value) in unit.unread {
      let isMisplaced = key.hasPrefix("[") || key.hasPrefix(" ")
      switch isMisplaced ? .ignored : treatment(of: key) {
      case .silent: break
      case .reproduced, .ignored: ignored.append(key + "=")
      case .unenforced(let off): if !off.contains(value.lowercased()) { unenforced.append(key) }
      case .refused(let reason):
        if value == "none" || UnitValue.boolean(value) == false { continue }
        // A setting in a timer's [Unit] section applies to the timer, not to its runs.
        if unit.name.kind == "timer", ofTimers[key] == nil {
          ignored.append(key + "=")
        } else {
          refusals.append(unit.refusal(key, reason).reason)
        }
      case nil:
        refusals.append(
          unit.refusal(String(key.prefix(60)), "unknown setting; correct or remove it").reason)
      }
    }
    if !unenforced.isEmpty {
      let reason = """
        a job cannot enforce this protection or limit. To run without it, turn it off in a drop-in \
        file or remove it from a copy of the unit, and consider the job's --isolation sandbox
        """
      refusals.insert(unit.refusal(unenforced.joined(separator: "=, "), reason).reason, at: 0)
    }
    guard refusals.isEmpty else { throw Unimportable(refusals.prefix(10).joined(separator: ". ")) }
    guard !ignored.isEmpty else { return nil }
    return
      "these settings in \(unit.name.full) are ignored: \(ignored.joined(separator: ", "))"
  }
}
