@echo off
rem Runs the operator's commands of an installed kiosk. A batch file waits for the program, which the Command Prompt itself would not.
rem Without "--", Electron exits silently if another argument follows one like gate1:7402.
"%~dp0quorum-kiosk.exe" -- --tool %*
exit /b %errorlevel%
