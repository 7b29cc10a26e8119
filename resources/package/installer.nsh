; Puts the command line into a folder that Windows has on every user's PATH. That copy finds the app in the registry.
!macro customInstall
  WriteRegStr HKCU "Software\Jetlab" "InstallLocation" "$INSTDIR"
  CreateDirectory "$LOCALAPPDATA\Microsoft\WindowsApps"
  CopyFiles /SILENT "$INSTDIR\resources\bin\jetlab.exe" "$LOCALAPPDATA\Microsoft\WindowsApps\jetlab.exe"
  ; Leftover AppContainer entries on the folders above make Chromium's sandboxed processes crash with 0x80000003
  ; (electron/electron#51761). They start if ALL RESTRICTED APPLICATION PACKAGES may read and execute the app.
  nsExec::ExecToLog '"$SYSDIR\icacls.exe" "$INSTDIR" /grant "*S-1-15-2-2:(OI)(CI)(RX)"'
  Pop $0
!macroend

!macro customUnInstall
  Delete "$LOCALAPPDATA\Microsoft\WindowsApps\jetlab.exe"
  DeleteRegKey HKCU "Software\Jetlab"
!macroend
