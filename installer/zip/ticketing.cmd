@echo off
rem The command line of Ticketing.
setlocal DisableDelayedExpansion
set "_command=%~1"
call "%~dp0lib\find-java.cmd"
if not defined _java exit /b 2
"%_java%\bin\java.exe" %_options% "-Djava.library.path=%~dp0lib" -cp "%~dp0lib\*" io.ticketing.app.boot.Main %*
exit /b %ERRORLEVEL%
