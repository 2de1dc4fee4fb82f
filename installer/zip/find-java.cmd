@echo off
rem Sets _java to the home of a Java 25, or explains how to install one. The argument is "window" if JavaFX is needed, or else "commands".
rem If that Java includes JavaFX, _javafx is the argument that it needs.
set "_java="
set "_for=%~1"
set "_lib=%~dp0"
call :try "%~dp0..\runtime"
if defined _java exit /b 0
set "_home=%JAVA_HOME%\."
if defined JAVA_HOME call :try "%_home:"=%"
for %%j in (java.exe) do set "_on_path=%%~$PATH:j"
if defined _on_path call :try "%_on_path%\..\.."
call :each "%ProgramFiles%" vendor
call :each "%LOCALAPPDATA%\Programs" vendor
call :vendor "%USERPROFILE%\.jdks"
if defined _java exit /b 0
echo ticketing: no suitable Java 25 was found in JAVA_HOME, on the PATH or in Program Files. Install one:>&2
echo   winget install EclipseAdoptium.Temurin.25.JRE --architecture x64 >&2
echo Or download it from https://adoptium.net. Then start Ticketing again. The console needs the x64 build even on ARM.>&2
exit /b 2

:vendor
call :each %1 try
exit /b 0

rem Calls the label of the second argument with each folder in the first.
:each
if defined _java exit /b 0
if not exist %1 exit /b 0
pushd %1 2>nul
if errorlevel 1 exit /b 0
for /d %%f in (*) do call :%2 "%~1\%%f"
popd
exit /b 0

:try
if defined _java exit /b 0
if not exist "%~f1\bin\java.exe" exit /b 0
if not exist "%~f1\release" exit /b 0
rem The values in the release file are in quotes.
set _version="none"
set _processor="none"
set _modules="none"
for /f "usebackq tokens=1,2 delims==" %%a in ("%~f1\release") do (
  if "%%a"=="JAVA_VERSION" set _version=%%b
  if "%%a"=="OS_ARCH" set _processor=%%b
  if "%%a"=="MODULES" set _modules=%%b
)
set _javafx=
rem Only a short piece of the list is compared, because Wine has room for just 260 characters in a condition.
set "_modules=%_modules:"=% javafx.none"
set "_modules=%_modules:*javafx.=%"
if not "%_modules:~0,4%"=="none" set _javafx="@%_lib%javafx-modules.jvm"
if exist "%~f1\lib\javafx.properties" set _javafx="@%_lib%javafx-modules.jvm"
rem JavaFX is not published for Windows on ARM, so a Java for ARM can open a window only if it includes JavaFX.
if "%_for%"=="window" if %_processor%=="aarch64" if not defined _javafx exit /b 0
if "%_version:~1,2%"=="25" set "_java=%~f1"
exit /b 0
