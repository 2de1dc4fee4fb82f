@echo off
rem Opens the console by a double click, or on a recording that is dropped on this file.
setlocal DisableDelayedExpansion
set "_command=console"
call "%~dp0lib\find-java.cmd"
if not defined _java (
  pause
  exit /b 2
)
start "" "%_java%\bin\javaw.exe" %_options% "-Djava.library.path=%~dp0lib" -cp "%~dp0lib\*" io.ticketing.app.boot.Main console %*
