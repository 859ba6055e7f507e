; Lets the other kiosks reach this one through the Windows firewall. The rule names the program, because a kiosk takes the first free port.
; It applies to all profiles, because Windows calls a new network public, and to all addresses, because a campus has several subnets.

; This also deletes the rules that block the program, which Windows adds if somebody dismisses its prompt. They would win over ours.
!macro deleteFirewallRules
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name=all program="$INSTDIR\${APP_EXECUTABLE_FILENAME}"'
  Pop $0
!macroend

!macro customInstall
  !insertmacro deleteFirewallRules
  nsExec::ExecToLog '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="${PRODUCT_NAME}" dir=in action=allow profile=any program="$INSTDIR\${APP_EXECUTABLE_FILENAME}"'
  Pop $0
!macroend

!macro customUnInstall
  !insertmacro deleteFirewallRules
!macroend
